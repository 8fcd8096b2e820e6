import { afterEach, describe, expect, it, vi } from 'vitest';
import { print, printError, printJson } from './print.ts';

function printed(run: () => void, stream: 'log' | 'error' = 'log'): string {
  const spy = vi.spyOn(console, stream).mockImplementation(() => undefined);
  run();
  return spy.mock.lastCall![0] as string;
}

const CHANGED = [
  ['::error::x', '\\::error::x'],
  ['   ::ADD-MASK::x', '   \\::ADD-MASK::x'],
  ['\u00a0\u0085::warning file=a,', '\u00a0 \\::warning file=a,'],
  ['\n::stop-commands::x', ' \\::stop-commands::x'],
  ['a\r::error::x\u2028b\u2029c', 'a ::error::x b c'],
  ['a ##[error]x ###[group]', 'a ##\\[error]x ###\\[group]'],
  ['##vso[task.complete] ##teamcity[message]', '##vso\\[task.complete] ##teamcity\\[message]'],
  ['#\u200b#[error]', '#\u200b#\\[error]'],
  ['\u001b[2J\u009b1m\u007f\u202eb\u2066c', ' [2J 1m  b c'],
] as const;

afterEach(() => vi.restoreAllMocks());

describe('print', () => {
  it.each(CHANGED)('disables case %#', (line, expected) => {
    expect(printed(() => print(['first', line]))).toBe(`first\n${expected}`);
    expect(printed(() => printError([line]), 'error')).toBe(expected);
  });

  it.each(['::1', '  ::ffff:10.0.0.1 or ::1', '[::]:80', 'std::vector', '## Title [1]', '파드 👩‍💻', '100%s'])(
    'leaves %j as it is',
    (line) => expect(printed(() => print([line]))).toBe(line),
  );
});

describe('printJson', () => {
  it('prints the same value without a command or a control character', () => {
    const value = Object.fromEntries(
      [...CHANGED, ['\\##[a]\\', '##\\[\ud800']].map(([key, text]) => [key, [key, text]]),
    );
    const json = printed(() => printJson(value));
    expect(JSON.parse(json)).toEqual(value);
    expect(json.replaceAll('\n', ' ')).not.toMatch(/##\w*\[|[\p{Cc}\u2028\u2029\u202e\u2066]/u);
    expect(json).not.toMatch(/^\s*::/m);
  });
});
