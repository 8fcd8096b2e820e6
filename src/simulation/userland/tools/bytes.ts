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
