import { indentService, indentUnit } from '@codemirror/language';
import { EditorState, StateEffect, StateField, type Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';

const DEFAULTS = { paste: false, autoindent: true, expandtab: true, number: true, tabstop: 2, shiftwidth: 2 };
type Options = typeof DEFAULTS;

/** Tab and `>>` indent by the same amount here, so `softtabstop` is another name for `shiftwidth`. */
const NAMES: ReadonlyMap<string, keyof Options> = new Map([
  ...(Object.keys(DEFAULTS) as (keyof Options)[]).map((name) => [name, name] as const),
  ...Object.entries({
    ai: 'autoindent',
    et: 'expandtab',
    nu: 'number',
    ts: 'tabstop',
    sw: 'shiftwidth',
    sts: 'shiftwidth',
    softtabstop: 'shiftwidth',
  } as const),
]);

const setEffect = StateEffect.define<Options>();
const field = StateField.define<Options>({
  create: () => DEFAULTS,
  update: (options, { effects }) =>
    (effects.findLast((effect) => effect.is(setEffect))?.value as Options | undefined) ?? options,
});

/** The options that people set before they edit YAML. */
export const viOptions: Extension = [
  field,
  EditorState.tabSize.from(field, ({ tabstop }) => tabstop),
  indentUnit.from(field, ({ expandtab, shiftwidth }) => (expandtab ? ' '.repeat(shiftwidth) : '\t')),
  indentService.of(({ state, simulatedBreak }) => {
    const { paste, autoindent } = state.field(field);
    return simulatedBreak !== null && (paste || !autoindent) ? 0 : undefined;
  }),
  EditorView.editorAttributes.from(field, ({ number }) => ({ 'data-numbers': String(number) })),
  EditorView.theme({ '&[data-numbers=false] .cm-lineNumbers': { display: 'none !important' } }),
];

/** Runs `:set` with its arguments, such as `et ts=2`. Returns the first one that isn't supported, where it stops. */
export function setOptions(view: EditorView, args: readonly string[]): string | undefined {
  for (const argument of args) {
    const [, no, word = '', digit, toggle] = /^(no)?([a-z]+)(?:=([1-9])|(!))?$/.exec(argument) ?? [];
    const [name, options] = [NAMES.get(word), view.state.field(field)];
    if (!name || (typeof options[name] === 'number') !== (digit !== undefined)) return argument;
    view.dispatch({
      effects: setEffect.of({ ...options, [name]: digit ? Number(digit) : toggle ? !options[name] : !no }),
    });
  }
  return undefined;
}
