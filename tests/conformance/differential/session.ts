import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { splitLine } from '../../../src/simulation/components/kubectl/index.ts';
import { parsePage } from '../golden/golden.mjs';
import { uniqueNames } from '../known-differences.ts';

/** One kubectl command line, with its arguments, input, editor and timeout. */
export interface Line {
  readonly kind: 'line';
  /** Identifies the line in known-differences.json: `get.txt: kubectl get pods (2)`. */
  readonly name: string;
  readonly at: number;
  readonly text: string;
  readonly argv: readonly string[];
  readonly stdin: string | undefined;
  /** The value of KUBE_EDITOR: a shell command that edits the file named by its last argument. */
  readonly editor: string | undefined;
  /** Seconds after which the command is interrupted, or 0 for no timeout. */
  readonly timeoutSeconds: number;
  readonly sort: boolean;
  /** Only the exit code is compared, because kubectl prints a help text and ours is different. */
  readonly codeOnly: boolean;
}

export interface Directive {
  readonly kind: 'directive';
  readonly at: number;
  readonly words: readonly string[];
}

/**
 * A file of command lines in the format of the golden transcripts. It has no expected output, because the two kubectls
 * are compared with each other.
 */
export interface DifferentialSession {
  readonly name: string;
  readonly nodes: number;
  readonly steps: readonly (Line | Directive)[];
  /** The parsed file, which the normalizer needs. */
  readonly page: ReturnType<typeof parsePage>;
}

interface Item {
  readonly kind: string;
  readonly line: number;
  readonly text: string;
  readonly command: string;
  readonly sort?: boolean;
}

export function readSessions(folder: string, wanted: readonly string[]): DifferentialSession[] {
  const names = readdirSync(join(folder, 'sessions'))
    .filter((name) => name.endsWith('.txt') && (wanted.length === 0 || wanted.some((word) => name.includes(word))))
    .sort();
  return names.map((name) => readSession(name, readFileSync(join(folder, 'sessions', name), 'utf8')));
}

export const linesOf = ({ steps }: DifferentialSession): Line[] => steps.filter((step) => step.kind === 'line');

function readSession(name: string, text: string): DifferentialSession {
  const page = parsePage(text);
  const unique = uniqueNames();
  const steps = (page.items as Item[]).flatMap((item): (Line | Directive)[] => {
    if (item.kind === 'directive') return [{ kind: 'directive', at: item.line, words: item.text.split(/\s+/) }];
    if (item.kind !== 'step') return [];
    const line = lineOf(item);
    return [{ ...line, name: unique(`${name}: ${line.text}`) }];
  });
  return { name, nodes: page.nodes as number, steps, page };
}

/** `[codes] [timeout 3] [KUBE_EDITOR='…'] kubectl words… [<<EOF]` */
function lineOf({ command, line, sort = false }: Item): Omit<Line, 'name'> {
  const [head, ...body] = command.split('\n');
  const here = /\s*<<'?(\w+)'?\s*$/.exec(head);
  const words = splitLine(here ? head.slice(0, here.index) : head);
  const codeOnly = words[0] === 'codes' && words.shift() !== undefined;
  const timeoutSeconds = words[0] === 'timeout' ? Number(words.splice(0, 2)[1]) : 0;
  const editor = words[0].startsWith('KUBE_EDITOR=') ? words.shift()!.slice('KUBE_EDITOR='.length) : undefined;
  if (words[0] !== 'kubectl') throw new Error(`line ${line}: ${head} is no kubectl command`);
  const stdin = here ? `${body.slice(0, -1).join('\n')}\n` : undefined;
  return { kind: 'line', at: line, text: head, argv: words.slice(1), stdin, editor, timeoutSeconds, sort, codeOnly };
}
