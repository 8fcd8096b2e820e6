import type { LogFile, LogLine } from '../../contracts/kubelet.ts';
import type { Disk } from '../../linux/index.ts';

const MAX_LINES = 500;
const NOTHING: readonly LogLine[] = [];
/** The overhead per line: the prefix `2025-01-01T00:00:00.000000000Z stdout F ` and the newline. */
const PREFIX_BYTES = 41;
/** Five files of 10 MiB (`containerLogMaxFiles` and `containerLogMaxSize`). The oldest file is deleted. */
const MAX_BYTES = 5 * 10 * 1_048_576;

/**
 * The log file of one container: the newest lines.
 * Differs: only the newest log lines are kept. A real kubelet rotates logs at 10 MiB and compresses older files.
 */
export class ContainerLog implements LogFile {
  private kept: LogLine[] | undefined;
  /** The total number of lines ever written. */
  written = 0;
  bytes = 0;
  private readonly disk: Disk;

  constructor(disk: Disk) {
    this.disk = disk;
  }

  append(atUs: number, text: string, isPartial = false, isError = false): void {
    this.written++;
    const more = text.length + PREFIX_BYTES;
    if (this.bytes + more <= MAX_BYTES) {
      this.bytes += more;
      this.disk.take(more);
    }
    const kept = (this.kept ??= []);
    kept.push({ atUs, text, ...(isPartial && { isPartial }), ...(isError && { isError }) });
    if (kept.length > MAX_LINES * 2) kept.splice(0, MAX_LINES);
  }

  get lines(): readonly LogLine[] {
    return this.kept ?? NOTHING;
  }
}
