import type { KubectlContext } from '../../components/kubectl/index.ts';
import type { Process } from '../../engine/index.ts';
import type { Terminal, ToolCall } from '../../userland/terminal/index.ts';

/** Connects kubectl to the user's editor and keyboard, on whichever machine it runs. */
export function kubectlTerminal(call: ToolCall, terminal: Terminal): Pick<KubectlContext, 'edit' | 'keyboard'> {
  const { input, variables } = call;
  function* edit(text: string): Process<string> {
    // Every shell starts with EDITOR=vi, so that isn't the user's choice.
    const chosen = variables.get('KUBE_EDITOR') || (variables.get('EDITOR') ?? '').replace(/^vi$/, '');
    return (yield* terminal.edit(text, chosen)) ?? text;
  }
  if (!input.isTerminal) return { edit };
  return {
    edit,
    keyboard: { line: () => input.line(), onInterrupt: (handler) => void (terminal.onInterrupt = handler) },
  };
}

/** A command's words as they could be typed. */
export const commandLine = (words: readonly string[]): string =>
  words.map((word) => (/^[\w@%+=:,./{}[\]*?-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)).join(' ');
