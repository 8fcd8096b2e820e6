import { contentOf } from '../../../../simulation/cluster/api.ts';

/** The start of a UTF-8 character at the end of Latin-1 text. */
const UNFINISHED = /([\xc2-\xf4]|[\xe0-\xf4][\x80-\xbf]|[\xf0-\xf4][\x80-\xbf]{2})$/;

/** Passes a client's bytes on without loss, and joins a character that spans two chunks. Null ends the input. */
export function inputDecoder(hear: (data: string | null) => void): (chunk: Buffer | null) => void {
  let held: Buffer = Buffer.alloc(0);
  return (chunk) => {
    const bytes = chunk ? Buffer.concat([held, chunk]) : held;
    const end = bytes.length - ((chunk && UNFINISHED.exec(bytes.subarray(-3).toString('latin1'))?.[0].length) ?? 0);
    held = bytes.subarray(end);
    if (end > 0) hear(contentOf(bytes.subarray(0, end)));
    if (!chunk) hear(null);
  };
}
