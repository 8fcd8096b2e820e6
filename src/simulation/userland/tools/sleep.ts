import type { Process } from '../../engine/index.ts';
import type { ToolCall } from './call.ts';

const units: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };
const DAY_US = 86_400_000_000;

/** Parses `1.5`, `10s` or `2m` into microseconds. Returns undefined if it's malformed. */
export function durationOf(text: string): number | undefined {
  const match = /^(\d*)(?:\.(\d+))?([smhd]?)$/.exec(text);
  if (!match || match[1] + (match[2] ?? '') === '') return undefined;
  return (Number(match[1]) * 1_000_000 + Number((match[2] ?? '').padEnd(6, '0').slice(0, 6))) * units[match[3] || 's'];
}

export function* sleep({ words, err, world }: ToolCall): Process<number> {
  if (words.length < 2)
    return (
      err(world.isGnu ? 'sleep: missing operand\n' : 'BusyBox v1.37.0 multi-call binary.\n\nUsage: sleep [N]...\n'),
      1
    );
  for (const word of words.slice(1)) {
    if (/^inf(inity)?$/i.test(word)) for (;;) yield DAY_US;
    const us = durationOf(word);
    if (us === undefined)
      return (err(world.isGnu ? `sleep: invalid time interval '${word}'\n` : `sleep: invalid number '${word}'\n`), 1);
    yield us;
  }
  return 0;
}
