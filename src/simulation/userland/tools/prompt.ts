import type { Process } from '../../engine/index.ts';
import type { ToolCall } from './call.ts';

export const VISIBLE_PASSWORD = 'What you type is shown and saved in the session, so use a made-up password.';

/** Prints a prompt and reads one line, without its line ending. Returns undefined at the end of input. */
export function* ask({ input, out, err, toTerminal }: ToolCall, prompt: string): Process<string | undefined> {
  (toTerminal ? out : err)(prompt);
  return (yield* input.line())?.replace(/\r?\n$/, '');
}
