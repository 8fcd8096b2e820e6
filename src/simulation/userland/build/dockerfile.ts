/** One instruction of a Dockerfile. */
export interface Instruction {
  readonly line: number;
  /** In capitals: `COPY`. */
  readonly name: string;
  /** The arguments, as written. */
  readonly text: string;
  /** The arguments as words: the items of a JSON array, or else the text split at spaces. */
  readonly words: readonly string[];
  readonly isJson: boolean;
}

const known = new Set([
  'ADD',
  'ARG',
  'CMD',
  'COPY',
  'ENTRYPOINT',
  'ENV',
  'EXPOSE',
  'FROM',
  'HEALTHCHECK',
  'LABEL',
  'MAINTAINER',
  'ONBUILD',
  'RUN',
  'SHELL',
  'STOPSIGNAL',
  'USER',
  'VOLUME',
  'WORKDIR',
]);

/**
 * Parses a Dockerfile, or returns BuildKit's error message. Source: moby/buildkit frontend/dockerfile/parser (behavior
 * only).
 */
export function parseDockerfile(text: string): readonly Instruction[] | string {
  const instructions: Instruction[] = [];
  let open = '';
  let begun = 0;
  for (const [i, raw] of text.split('\n').entries()) {
    const line = raw.trim();
    if (line === '' || line.startsWith('#')) continue;
    if (open === '') begun = i + 1;
    open += line.endsWith('\\') ? `${line.slice(0, -1).trimEnd()} ` : line;
    if (line.endsWith('\\')) continue;
    const instruction = read(open, begun);
    if (typeof instruction === 'string') return instruction;
    instructions.push(instruction);
    open = '';
  }
  if (instructions.length === 0) return 'the Dockerfile cannot be empty';
  const first = instructions.find(({ name }) => name !== 'ARG');
  return first?.name === 'FROM' ? instructions : 'no build stage in current context';
}

function read(text: string, line: number): Instruction | string {
  const [word] = text.split(/\s+/, 1);
  const name = word.toUpperCase();
  const rest = text.slice(word.length).trim();
  if (!known.has(name)) return `dockerfile parse error on line ${line}: unknown instruction: ${word}`;
  if (rest === '') return `dockerfile parse error on line ${line}: ${name} requires at least one argument`;
  const items = rest.startsWith('[') ? jsonWords(rest) : undefined;
  return { line, name, text: rest, words: items ?? rest.split(/\s+/), isJson: items !== undefined };
}

function jsonWords(text: string): readonly string[] | undefined {
  try {
    const items: unknown = JSON.parse(text);
    return Array.isArray(items) && items.every((item) => typeof item === 'string') ? items : undefined;
  } catch {
    return undefined;
  }
}
