import type { LoggedCommand, SimulationCommand } from '../../../protocol/index.ts';
import { STUDENT_PREFIX } from '../../../simulation/cluster/api.ts';
import { actionText } from './action-text.ts';

const READS = new Set(['get', 'list', 'watch']);

/** Who sent a command. The teacher's have no user, unless they are API requests. */
export const userOf = (command: SimulationCommand): string | undefined =>
  command.type === 'api' ? command.request.user : 'as' in command ? command.as : undefined;

/** Whether a student ran a command after this virtual time. Reads with their own kubectl don't count. */
export function studentActedAfter(log: readonly LoggedCommand[], fromUs: number): boolean {
  const calls = new Set<number>();
  return log.some(({ atUs, command }) => {
    if (command.type === 'input') return atUs > fromUs && calls.has(command.call);
    if (!userOf(command)?.startsWith(STUDENT_PREFIX)) return false;
    if (command.type !== 'api') return atUs > fromUs && actionText(command) !== '';
    calls.add(command.call);
    return atUs > fromUs && 'verb' in command.request && !READS.has(command.request.verb);
  });
}
