import { normalizeUnstable, withoutTimingLogs } from '../unstable-output.ts';
import { Normaliser, squeeze } from '../golden/golden.mjs';
import type { DifferentialSession, Line } from './session.ts';

/** A command's output and exit code. */
export interface Answer {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/**
 * Normalizes one side's output for comparison. Ages, IDs, times and random names are distinguished only by their order
 * of appearance. Everything else must match, including whitespace, unless a column's width depends on an age.
 */
export class Reader {
  private readonly normaliser: Normaliser;
  private readonly side: { readonly server: string; readonly home: string };

  /** `server` is the address that this side's kubectl connects to, and `home` is its home directory. */
  constructor(session: DifferentialSession, side: { readonly server: string; readonly home: string }) {
    this.normaliser = new Normaliser(session.page);
    this.side = side;
  }

  read(line: Line, { stdout, stderr, exitCode }: Answer): string {
    if (line.codeOnly) return `[exit ${exitCode}]`;
    const errors = withoutLog(withoutTimingLogs(stderr));
    const parts = [
      stdout,
      ...(errors === '' ? [] : [`[stderr]\n${errors}`]),
      ...(exitCode === 0 ? [] : [`[exit ${exitCode}]`]),
    ];
    const text = parts.map((part) => (part === '' || part.endsWith('\n') ? part : `${part}\n`)).join('');
    const { server, home } = this.side;
    const bare = [
      [server, '<server>'],
      [server.replace(/^https?:\/\//, ''), '<server>'],
      [`${home}/work`, '<home>'],
      [`${home}/config`, '<config>'],
    ].reduce((all, [own, word]) => all.replaceAll(own, word), text);
    const endings = [stdout, errors]
      .map((one) => (one === '' || one.endsWith('\n') ? '' : '[no newline at the end]\n'))
      .join('');
    const plain = this.normaliser.apply(normalizeUnstable(bare) + endings, line.sort) as string;
    return widthDependsOnAge(plain) ? (squeeze(plain) as string) : plain;
  }
}

const widthDependsOnAge = (text: string): boolean => /<age>|<host>|<ip>|<nodeport>|<rv>|<minute>/.test(text);

/**
 * Normalizes kubectl's own log lines, which contain the time and process ID. Builds of kubectl that support several
 * versions log what other builds print as 'error: …'. Logged warnings are dropped, because they are about the
 * connection and not the cluster.
 */
const withoutLog = (stderr: string): string =>
  stderr
    .replace(/^W\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ .*\n/gm, '')
    .replace(
      /^E\d{4} \S+ +\d+ run\.go:\d+\] "command failed" err=("(?:[^"\\]|\\.)*")$/gm,
      (_, text: string) => `error: ${JSON.parse(text) as string}`,
    );
