import { joinBytes, splitBytes } from '../../../apimachinery/binary.ts';
import { formatMicroTime } from '../../../apimachinery/time.ts';
import { type LogLine, outputOf } from '../../../contracts/kubelet.ts';

export interface LogAnswer {
  readonly lines: readonly LogLine[];
}

/** Formats the lines of one log. */
export class LogText {
  private isContinued = false;
  private leftBytes: number;
  private readonly hasTimestamps: boolean;
  private readonly prefix: string;

  /** A limit of 0 means no limit. Timestamps count toward it, and the prefix doesn't. */
  constructor(hasTimestamps: boolean, limitBytes: number, prefix = '') {
    this.hasTimestamps = hasTimestamps;
    this.leftBytes = limitBytes || Infinity;
    this.prefix = prefix;
  }

  get isFull(): boolean {
    return this.leftBytes <= 0;
  }

  format(line: LogLine): string {
    const prefix = this.isContinued ? '' : this.prefix;
    const time = this.hasTimestamps && !this.isContinued ? `${formatMicroTime(line.atUs)} ` : '';
    this.isContinued = line.isPartial === true;
    const text = time + outputOf([line]);
    if (this.leftBytes === Infinity) return prefix + text;
    const bytes = splitBytes(text).slice(0, this.leftBytes);
    this.leftBytes -= bytes.length;
    return prefix + joinBytes(bytes);
  }
}
