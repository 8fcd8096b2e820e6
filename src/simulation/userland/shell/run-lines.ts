import type { Process } from '../../engine/index.ts';
import { parseScript } from './parser.ts';
import type { Shell } from './shell.ts';
import { type Input, readAll, type Streams } from './streams.ts';
import { SyntaxProblem } from './syntax.ts';

/**
 * If a command is still incomplete after this many lines, the rest of the input is read at once, to avoid reparsing for
 * every line.
 */
const MOST_OPEN_LINES = 200;

/** Runs each command as soon as it has been read completely, because the sender may be waiting for its output. */
export function* runLines(shell: Shell, input: Input, streams: Streams): Process<number> {
  let text = '';
  let lines = 0;
  for (let line = yield* input.line(); line !== undefined; line = yield* input.line()) {
    text += line;
    const parsed = parseScript(text, shell.isBash);
    if (parsed instanceof SyntaxProblem && parsed.unfinished) {
      if (++lines < MOST_OPEN_LINES) continue;
      text += yield* readAll(input);
    }
    yield* shell.run(text, streams);
    if (parsed instanceof SyntaxProblem) return shell.status;
    text = '';
    lines = 0;
  }
  return text === '' ? shell.status : yield* shell.run(text, streams);
}
