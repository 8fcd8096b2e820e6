import { isStatusFailure, type Status } from '../../apimachinery/status.ts';
import { isConnectionFailure } from '../../client-go/client.ts';
import { refuses } from '../../contracts/leniency.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import type { Process } from '../../engine/index.ts';
import type { Flag } from '../kubectl/arguments/flags.ts';
import type { Flags } from '../kubectl/arguments/parse.ts';
import type { KubectlContext, Session } from '../kubectl/session.ts';
import { fail } from './error.ts';

/** The environment that Helm runs in: kubectl's, with files. */
export interface HelmContext extends Omit<KubectlContext, FileAccess>, Required<Pick<KubectlContext, FileAccess>> {
  readonly removeFile: (path: string) => void;
  readonly makeDirectory: (path: string) => void;
  readonly readInput: () => Process<string>;
  readonly variables: ReadonlyMap<string, string>;
  /** Why the kubeconfig can't be used. Only commands that need the cluster fail with it. */
  readonly connectionError?: string;
  /** Receives the base64 values of Secrets that contain nothing of the user's, before they're sent. */
  readonly onGenerated: (values: readonly string[]) => void;
}

type FileAccess = 'readFile' | 'listFiles' | 'writeFile' | 'absolutePath';

/** One run of Helm. */
export interface Helm {
  readonly context: HelmContext;
  readonly session: Session;
  readonly flags: Flags;
  readonly args: readonly string[];
  /** What to do if Ctrl-C ends the command. */
  onInterrupt?: Process<void> | undefined;
}

export interface Command {
  /** The words that choose it, with aliases: `repo list|ls`. */
  readonly name: string;
  /** Its arguments: `NAME`, an optional `[NAME]`, or a repeated `NAME...`. */
  readonly usage: string;
  readonly summary: string;
  readonly flags?: readonly Flag[];
  /** Before revision 7, these add to `flags`, or replace those with the same names. */
  readonly lenientFlags?: readonly Flag[];
  /** True if it doesn't need the cluster. */
  readonly offline?: boolean;
  /** Comes before its error messages. */
  readonly failure?: string;
  run(helm: Helm): Process<void>;
}

export const note = ({ context }: Helm, message: string): void => context.onNote?.(kubeglassNote(message));

/** Whether the session is from before Helm refused wrong input, and before a failed hook blocked later upgrades. */
export const isLenient = ({ context }: Pick<Helm, 'context'>): boolean =>
  !refuses(context.client.actor.engine.leniency, 7);

export const isDryRun = ({ flags }: Helm): boolean => !/^(none|false|f|0|)$/i.test(flags.text('dry-run'));

/** Returns a successful reply, and throws HelmError for a failure. */
export function checked<T>(reply: T | Status, context: string): T {
  if (!isStatusFailure(reply)) return reply;
  return fail(`${isConnectionFailure(reply) ? 'kubernetes cluster unreachable' : context}: ${reply.message}`);
}

export function writeFile({ context }: Helm, path: string, content: string): void {
  const problem = context.writeFile(path, content);
  if (problem !== undefined) fail(`open ${path}: ${problem.toLowerCase()}`);
}
