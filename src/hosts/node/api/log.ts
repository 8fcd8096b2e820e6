import { bytesOfContent, formatMicroTime } from '../../../simulation/cluster/api.ts';
import { isTrue } from './query.ts';
import type { WallClock } from './wall-clock.ts';

interface LogLine {
  readonly atUs: number;
  readonly text: string;
  readonly isPartial?: boolean;
}

/** A chunk of a followed log. */
interface LogEvent {
  readonly lines: readonly LogLine[];
}

export const isLogEvent = (event: unknown): event is LogEvent => Array.isArray((event as Partial<LogEvent>).lines);

/** The log format that the client requested. */
export interface LogForm {
  readonly timestamps: boolean;
  readonly limitBytes: number | undefined;
}

export function logFormOf({ searchParams }: URL): LogForm {
  const limit = searchParams.get('limitBytes');
  return {
    timestamps: isTrue(searchParams.get('timestamps') ?? 'false'),
    limitBytes: limit ? Number(limit) : undefined,
  };
}

/** Formats log lines as text, optionally with timestamps. */
function logText({ lines }: LogEvent, timestamps: boolean, clock: WallClock): string {
  let text = '';
  for (const line of lines)
    text += `${timestamps ? `${clock.show(formatMicroTime(line.atUs))} ` : ''}${line.text}${line.isPartial ? '' : '\n'}`;
  return text;
}

/** Returns a function that encodes each chunk of one log. `isLast` is true once `limitBytes` is reached. */
export function logEncoder(
  form: LogForm | undefined,
  clock: WallClock,
): (event: LogEvent) => { readonly bytes: Buffer; readonly isLast: boolean } {
  let leftBytes = form?.limitBytes ?? Infinity;
  return (event) => {
    const bytes = Buffer.from(bytesOfContent(logText(event, form?.timestamps === true, clock))).subarray(0, leftBytes);
    leftBytes -= bytes.length;
    return { bytes, isLast: leftBytes <= 0 };
  };
}
