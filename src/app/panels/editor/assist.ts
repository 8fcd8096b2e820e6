import {
  autocompletion,
  snippetCompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import type { EditorState, Extension } from '@codemirror/state';
import { hoverTooltip, tooltips, type EditorView, type Tooltip } from '@codemirror/view';
import type { Answer, SchemaField } from '../../../protocol/index.ts';
import { store } from '../../state/index.ts';
import { indentation } from './indentation.ts';
import { placeAt, type FieldPlace } from './place.ts';
import './field-card.css';

type Schema = Extract<Answer, { about: 'schema' }>;

const askSchema = ({ apiVersion, kind }: FieldPlace, path: readonly string[]): Promise<Schema> =>
  store().session.ask({ about: 'schema', apiVersion, kind, path });

/** Indentation, and completion for fields, values and types. The schemas come from the worker. */
export const completion: Extension = [
  autocompletion({ override: [complete], activateOnTyping: true, icons: false }),
  tooltips({ position: 'fixed' }),
  indentation,
];

/** Adds documentation on hover. */
export const assist: Extension = [completion, hoverTooltip(explain, { hoverTime: 400 })];

/** How many characters around the cursor are read. This is limited because it happens on every keystroke. */
const REACH = 100_000;

export function placeIn({ doc }: EditorState, offset: number): FieldPlace | undefined {
  const from = Math.max(0, offset - REACH);
  return placeAt(doc.sliceString(from, offset + REACH), offset - from);
}

async function complete(context: CompletionContext): Promise<CompletionResult | null> {
  const place = placeIn(context.state, context.pos);
  if (!place) return null;
  const typed = context.matchBefore(/[\w./-]*/)!;
  if (!context.explicit && typed.text === '' && place.value === undefined) return null;
  const indent = context.state.doc.lineAt(context.pos).text.search(/\S|$/);
  const options = place.value === undefined ? await keys(place, indent) : await values(place);
  // The list closes once a value is complete, so that the arrow keys move the cursor again.
  const isComplete = (text: string): boolean =>
    !context.explicit && place.value !== undefined && options.some(({ label }) => label === text);
  if (options.length === 0 || isComplete(typed.text)) return null;
  return { from: typed.from, options, validFor: (text) => /^[\w./-]*$/.test(text) && !isComplete(text) };
}

async function keys(place: FieldPlace, indent: number): Promise<Completion[]> {
  if (place.kind === '' && place.path.length === 0)
    return ['apiVersion: ', 'kind: ', 'metadata:\n  name: ']
      .filter((text) => !place.siblings.includes(text.split(':')[0]!))
      .map((text) => ({ label: text.split(':')[0]!, apply: text, type: 'property' }));
  const { fields } = await askSchema(place, place.path);
  return fields
    .filter(({ name }) => !place.siblings.includes(name) && name !== 'status')
    .map((field) => keyOf(field, Math.max(0, place.keyColumn - indent)));
}

/** `column` counts from the line's indentation, which the editor adds to each line of a snippet. */
function keyOf(field: SchemaField, column: number): Completion {
  const { name, type, required, description } = field;
  const inner = ' '.repeat(column + 2);
  const shape = type.startsWith('[]')
    ? `\n${inner}- \${}`
    : type.startsWith('map[') ||
        (/^[A-Z]/.test(type) && !['Quantity', 'IntOrString', 'Time', 'MicroTime'].includes(type))
      ? `\n${inner}\${}`
      : ' ${}';
  return snippetCompletion(`${name}:${shape}`, {
    label: name,
    detail: type,
    type: 'property',
    info: description === '' ? undefined : firstWords(description),
    boost: required ? 1 : 0,
  });
}

async function values(place: FieldPlace): Promise<Completion[]> {
  if (place.path.length === 0 && (place.key === 'kind' || place.key === 'apiVersion')) return typeNames(place);
  const { fields } = await askSchema(place, place.path);
  return (fields.find(({ name }) => name === place.key)?.values ?? []).map((label) => ({ label, type: 'constant' }));
}

/** Completes `kind` or `apiVersion`, filtered by the other field if it's already set. */
async function typeNames({ key, kind, apiVersion }: FieldPlace): Promise<Completion[]> {
  const { kinds } = await store().session.ask({ about: 'kinds' });
  const fitting = kinds.filter((one) =>
    key === 'kind' ? apiVersion === '' || one.apiVersion === apiVersion : kind === '' || one.kind === kind,
  );
  const shown = fitting.length > 0 ? fitting : kinds;
  return [
    ...new Map(
      shown.map((one) => (key === 'kind' ? [one.kind, one.apiVersion] : [one.apiVersion, kind === '' ? '' : one.kind])),
    ).entries(),
  ].map(([label, detail]) => ({ label, detail, type: 'type' }));
}

async function explain(view: EditorView, pos: number): Promise<Tooltip | null> {
  const line = view.state.doc.lineAt(pos);
  const match = /[\w-]+(?=\s*:)/g;
  const word = [...line.text.matchAll(match)].find(
    ({ index, 0: text }) => line.from + index <= pos && pos <= line.from + index + text.length,
  );
  const place = word && placeIn(view.state, line.from + word.index + word[0].length);
  if (!place || place.kind === '') return null;
  const schema = await askSchema(place, [...place.path, word[0]]).catch(() => undefined);
  if (!schema || schema.type === '') return null;
  return {
    pos: line.from + word.index,
    end: line.from + word.index + word[0].length,
    above: true,
    create: () => ({ dom: card(word[0], schema) }),
  };
}

function card(name: string, { type, description }: Schema): HTMLElement {
  const dom = document.createElement('div');
  dom.className = 'field-card';
  const head = document.createElement('p');
  head.className = 'field-card__name';
  head.textContent = `${name} <${type}>`;
  const text = document.createElement('p');
  text.className = 'field-card__text';
  text.textContent = description;
  dom.append(head, text);
  return dom;
}

const MOST_WORDS = 300;

function firstWords(description: string): string {
  const text = description.replace(/\n+Possible enum values:[^]*/, '');
  return text.length > MOST_WORDS ? `${text.slice(0, text.lastIndexOf(' ', MOST_WORDS))} …` : text;
}
