import type { ContainerReading } from '../../../protocol/insides/readings.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

/** Returns the memory used by a container's processes and its memory-backed volumes. */
export const memoryOf = ({ program, grownBytes, files }: ContainerRecord): number =>
  program.memoryBytes + grownBytes + (files?.memoryBytes ?? 0);

const MAX_LINE_LENGTH = 200;
const MAX_TAIL_LINES = 5;

const shortened = (line: string): string =>
  line.length > MAX_LINE_LENGTH ? `${line.slice(0, MAX_LINE_LENGTH)}…` : line;

/** An error may be followed by this many lines of details and hints. */
const MAX_HINTS = 3;

/** Indented lines, such as a stack trace, continue the message above them. */
function endOfLog({ log }: ContainerRecord): Pick<ContainerReading, 'lastLogLine' | 'logTail'> {
  const lines = log.lines.flatMap(({ text }) => text.split('\n')).filter((text) => text.trim() !== '');
  const last = lines.filter((text) => /^\S/.test(text)).slice(-1 - MAX_HINTS);
  const message = last.slice(last.findLastIndex((text) => text.includes(': error: '))).join('\n') || lines.at(-1);
  return { lastLogLine: shortened(message?.trim() ?? ''), logTail: lines.slice(-MAX_TAIL_LINES).map(shortened) };
}

/** Reports the state of a container's main process to observers. */
export function reportContainer({ self }: Runtime, record: ContainerRecord): void {
  self.report((): ContainerReading => {
    const { status, sandbox, program, process, listeners = [] } = record;
    return {
      type: 'container',
      about: `pods/${sandbox.status.podNamespace}/${sandbox.status.podName}`,
      uid: status.podUid,
      part: status.name,
      container: status.name,
      attempt: status.attempt,
      startedAtUs: status.startedAtUs,
      hangs: process?.hangs === true,
      memoryBytes: memoryOf(record),
      ...(record.startsSlowly && !record.listeners && { isStarting: true }),
      ...(program.isUnknownImage && { isUnknownImage: true }),
      ports: [...new Set([...program.ports, ...listeners.flatMap(({ ports }) => ports)])],
      ...(status.state === 'CONTAINER_EXITED' && {
        exit: { code: status.exitCode, reason: status.reason },
        ...endOfLog(record),
      }),
    };
  });
}
