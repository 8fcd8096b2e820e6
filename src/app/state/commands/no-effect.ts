import type { LoggedCommand } from '../../../protocol/index.ts';
import { isCompound, mayWrite, onlyReads } from '../../../protocol/commands/may-write.ts';
import type { Store } from '../store.ts';

/** A younger command may not have reached etcd yet. */
const WRITTEN_US = 1_000_000;
/** kubectl, except for the commands that can change something other than API objects. */
const API_ONLY = /^(k|kubectl)( |$)(?!.*\b(exec|attach|cp|debug|edit|config|proxy|port-forward|dump)( |$))/;

/** Whether the page knows that kubectl ran at `atUs`, and that the user hasn't written any object since. */
function wroteNothing({ world, marks, playback, largeCluster, session }: Store, atUs: number, line = ''): boolean {
  const { nowUs, earliestUs } = playback.getState();
  const hasAllWrites = !largeCluster.exists && !session.isServed && atUs >= earliestUs && nowUs - atUs >= WRITTEN_US;
  const mark = marks.lastAct(atUs + WRITTEN_US);
  // A line that is repeated in the terminal shares the first one's mark.
  const hasRun = mark !== undefined && (mark.atUs >= atUs || mark.method === line.replace(/^k /, 'kubectl '));
  return hasAllWrites && hasRun && (world.userWrites.at(-1)?.atUs ?? -1) < atUs;
}

const wasNotFound = ({ transcript }: Store, atUs: number, line: string): boolean =>
  transcript
    .getState()
    .records.some((one) => one.atUs === atUs && one.text.includes(` ${line.split(' ')[0]}: command not found`));

/** Whether a command only read, was rejected or left its objects as they were. False if that isn't known. */
export function hadNoEffect(store: Store, { atUs, command }: LoggedCommand): boolean {
  const isIdle = (line: string): boolean => !mayWrite(line) || (API_ONLY.test(line) && wroteNothing(store, atUs, line));
  if (command.type === 'apply' || command.type === 'delete-manifest') return wroteNothing(store, atUs);
  if (command.type === 'kubectl') return isIdle(command.line.replace(/^(kubectl )?/, 'kubectl '));
  if (command.type !== 'terminal' || command.close) return false;
  const line = command.input.trim();
  return onlyReads(line) || (!isCompound(line) && (isIdle(line) || wasNotFound(store, atUs, line)));
}
