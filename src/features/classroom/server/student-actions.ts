import { onlyReads } from '../../../protocol/commands/may-write.ts';
import { type LoggedCommand, userOf } from '../../../protocol/index.ts';
import { STUDENT_PREFIX } from '../../../simulation/cluster/api.ts';

const READS = new Set(['get', 'list', 'watch']);
const INTERRUPT = '\u0003';

/** Whether a student may have changed anything after this virtual time, in the cluster or in their files. */
export function studentActedAfter(log: readonly LoggedCommand[], fromUs: number): boolean {
  const calls = new Set<number>();
  return log.some(({ atUs, command }) => {
    if (command.type === 'input') return atUs > fromUs && calls.has(command.call);
    if (!userOf(command)?.startsWith(STUDENT_PREFIX)) return false;
    if (command.type === 'terminal') return atUs > fromUs && !onlyReads(command.input.replace(INTERRUPT, '').trim());
    if (command.type !== 'api') return atUs > fromUs;
    calls.add(command.call);
    return atUs > fromUs && 'verb' in command.request && !READS.has(command.request.verb);
  });
}
