import { joinBytes, splitBytes } from '../../apimachinery/binary.ts';

/** Size units as file tools parse and print them. */
export const KIB = 1_024;
const MIB = KIB * KIB;
export const GIB = KIB * MIB;
const units: Readonly<Record<string, number>> = { '': 1, c: 1, b: 512, k: KIB, K: KIB, M: MIB, G: GIB, T: KIB * GIB };

/** `512`, `100M`, `2GiB` in bytes; NaN for anything else. */
export function bytesOf(text: string): number {
  const match = /^(\d+)([cbkKMGT]?)(?:i?B)?$/.exec(text);
  return match ? Number(match[1]) * units[match[2]] : NaN;
}

export const human = (bytes: number): string => {
  for (const unit of ['G', 'M', 'K'])
    if (bytes >= units[unit]) return `${Math.floor((bytes * 10) / units[unit]) / 10}${unit}`;
  return String(bytes);
};

/** A size with one decimal below 10 and none above. Undefined below 1 KiB. */
function scaled(bytes: number, round: (value: number) => number): string | undefined {
  const unit = ['T', 'G', 'M', 'K'].find((one) => bytes >= units[one]);
  if (unit === undefined) return undefined;
  const tenths = round((bytes * 10) / units[unit]);
  return `${tenths < 100 ? (tenths / 10).toFixed(1) : round(bytes / units[unit])}${unit}`;
}

/** As GNU's `df -h` and `du -h` print a size: `6.1G`, `49G`. */
export const humanRoundedUp = (bytes: number): string => scaled(bytes, Math.ceil) ?? String(bytes);

/** As procps's `free -h` prints a size: `7.6Gi`, `412Mi`, `0B`. */
export const humanBinary = (bytes: number): string => scaled(bytes, Math.floor)?.concat('i') ?? `${bytes}B`;

/** Applies `select` to the bytes of a content, with one character for each. */
export function selectBytes(content: string, select: (bytes: string) => string): string {
  const bytes = splitBytes(content);
  // Random bytes stay raw even where they happen to be valid UTF-8, so that a password derived from them doesn't change.
  return bytes === content ? select(bytes) : joinBytes(select(bytes));
}
