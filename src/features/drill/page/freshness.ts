import { type LoggedCommand, type SessionFile, withoutExitCode } from '../../../protocol/index.ts';

const READ_ONLY_LINE = /^\s*(?:(?:kubectl|k) +(?:get|describe|logs|top|explain|events) [^|;&\n`$]*)?\s*$/;

function onlyReads({ command }: LoggedCommand): boolean {
  if (command.type === 'api') return 'verb' in command.request && /^(get|list|watch)$/.test(command.request.verb);
  if (command.type === 'kubectl') return READ_ONLY_LINE.test(command.line.replace(/^(kubectl )?/, 'kubectl '));
  return command.type === 'terminal' && READ_ONLY_LINE.test(command.input);
}

const isEqual = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/**
 * Compares a cluster with the one that a report is about, ignoring the time that has passed. `read`: the only new
 * commands change nothing. `other`: it's a different cluster.
 */
export function freshnessOf(tested: SessionFile, now: SessionFile): 'same' | 'read' | 'changed' | 'other' {
  const identity = ({ seed, topology, commands }: SessionFile) => [
    seed,
    topology.name,
    topology.nodes.map(({ name }) => name),
    commands.flatMap(({ command }) => (command.type === 'import' ? command.manifest : [])),
  ];
  if (!isEqual(identity(tested), identity(now))) return 'other';
  const log = ({ commands }: SessionFile) => commands.map(withoutExitCode);
  if (isEqual(log(tested), log(now))) return 'same';
  const changes = (session: SessionFile) => log(session).filter((entry) => !onlyReads(entry));
  return isEqual(changes(tested), changes(now)) ? 'read' : 'changed';
}
