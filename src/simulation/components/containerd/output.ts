import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

/** containerd's `max_container_log_line_size`. */
const MAX_LINE_LENGTH = 16_384;

function append(runtime: Runtime, record: ContainerRecord, text: string, isPartial = false, isError = false): void {
  if (record.log.written === 0) runtime.store.logs.set(record.status.id, record.log);
  record.log.append(runtime.nowUs, text, isPartial, isError);
}

/** Writes a line of the main process's output to the log and to attached clients. */
export function writeLine(runtime: Runtime, record: ContainerRecord, line: string): void {
  append(runtime, record, record.openLine + line);
  record.openLine = '';
  record.console?.write(`${line}\n`);
}

/** Writes a line that isn't part of the process's output, so it doesn't join an unfinished line. */
export function writeNote(runtime: Runtime, record: ContainerRecord, line: string): void {
  append(runtime, record, line);
  record.console?.writeError(`${line}\n`);
}

/** Writes output that may end mid-line. Attached clients see it at once, but the log waits for the line's end. */
export function writeText(runtime: Runtime, record: ContainerRecord, text: string, isError = false): void {
  if (text === '') return;
  record.console?.[isError ? 'writeError' : 'write'](text);
  let open = record.openLine;
  let start = 0;
  for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', start)) {
    append(runtime, record, open + text.slice(start, end), false, isError);
    open = '';
    start = end + 1;
  }
  open += text.slice(start);
  for (; open.length > MAX_LINE_LENGTH; open = open.slice(MAX_LINE_LENGTH))
    append(runtime, record, open.slice(0, MAX_LINE_LENGTH), true, isError);
  record.openLine = open;
}

/** Logs the unfinished last line of a process that has exited. */
export function flushOutput(runtime: Runtime, record: ContainerRecord): void {
  if (record.openLine === '') return;
  append(runtime, record, record.openLine, true);
  record.openLine = '';
}
