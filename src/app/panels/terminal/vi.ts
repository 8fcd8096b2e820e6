import { EditorState, type Extension, Prec } from '@codemirror/state';
import { drawSelection, type EditorView, ViewPlugin } from '@codemirror/view';
import { type CodeMirror, getCM, Vim, vim } from '@replit/codemirror-vim';
import { setOptions, viOptions } from './vi-options.ts';
import { acceptVimPatterns } from './vi-prompts.ts';

export type ViMode = 'normal' | 'insert' | 'visual' | 'replace';

/** What a command such as `:wq` asks for. `exit` saves only if the text changed. `unsupported` is `:w FILE` or `:1,2w`. */
export type ViCommand =
  'write' | 'write-quit' | 'exit' | 'quit' | 'discard' | 'unsupported' | 'unknown-option' | 'invalid-pattern';

export interface ViListener {
  readonly onMode: (mode: ViMode) => void;
  readonly onCommand: (command: ViCommand) => void;
  /** The accessible name of the `:` and `/` prompts. */
  readonly promptLabel: string;
}

/** The library's commands are global, so they look up the editor that they ran in. */
const listeners = new WeakMap<EditorView, ViListener>();
const send = (cm: CodeMirror, command: ViCommand): void => listeners.get(cm.cm6)?.onCommand(command);

const exCommands = [
  ['write', 'w', 'write'],
  ['wq', 'wq', 'write-quit'],
  ['wqall', 'wqa', 'exit'],
  ['xit', 'x', 'exit'],
  ['quit', 'q', 'quit'],
  ['qall', 'qa', 'quit'],
] as const;
for (const [name, shortName, command] of exCommands)
  Vim.defineEx(name, shortName, (cm, { argString = '', input }) => {
    const rest = argString.trim();
    if ((rest !== '' && rest !== '!') || !/^[\s:]*[a-z]/.test(input)) send(cm, 'unsupported');
    else send(cm, command === 'quit' && rest === '!' ? 'discard' : command);
  });

Vim.defineEx('set', 'se', (cm, { args = [] }) => {
  if (setOptions(cm.cm6, args) !== undefined) send(cm, 'unknown-option');
});

for (const [keys, command] of [
  ['ZZ', 'exit'],
  ['ZQ', 'discard'],
] as const) {
  Vim.defineAction(command, (cm) => send(cm, command));
  Vim.mapCommand(keys, 'action', command, {}, { context: 'normal' });
}

/** vi keys for CodeMirror, starting in normal mode. */
export function viKeys(listener: ViListener): Extension {
  const connect = ViewPlugin.define((view) => {
    const cm = getCM(view)!;
    // Tab indents only while typing. In the other modes it moves the focus, so the editor is never a keyboard trap.
    const onMode = ({ mode }: { readonly mode: ViMode }): void => {
      view.setTabFocusMode(mode === 'normal' || mode === 'visual');
      listener.onMode(mode);
    };
    listeners.set(view, listener);
    acceptVimPatterns(cm, () => listener.onCommand('invalid-pattern'));
    cm.on('vim-mode-change', onMode);
    cm.on('dialog', () => {
      cm.state.dialog?.querySelector('input')?.setAttribute('aria-label', listener.promptLabel);
      cm.state.dialog?.querySelector('.cm-vim-message')?.setAttribute('role', 'alert');
    });
    listener.onMode('normal');
    // The view may still be under construction.
    queueMicrotask(() => view.setTabFocusMode(getCM(view) !== null));
    return {
      destroy: () => {
        cm.off('vim-mode-change', onMode);
        view.setTabFocusMode(false);
      },
    };
  });
  return [Prec.highest([vim(), viOptions]), connect, drawSelection(), EditorState.allowMultipleSelections.of(true)];
}
