import { expect, test } from 'vitest';
import { parseCommand } from '../commands/commands.ts';
import { excess, excessOf, MAX_COMMAND_LENGTH, MAX_LOG } from './excess.ts';
import { freshSession } from './fresh-session.ts';
import { type LoggedCommand, parseSessionFile } from './session-file.ts';

const apply = (length: number) => ({ type: 'apply', manifest: 'a'.repeat(length) }) as const;

test('a text is refused for its length and for the depth of its brackets, not for their number', () => {
  expect(excessOf('a'.repeat(MAX_COMMAND_LENGTH))).toBeUndefined();
  expect(excessOf('a'.repeat(MAX_COMMAND_LENGTH + 1))).toBe('long');
  expect(excessOf('['.repeat(50_000))).toBe('deep');
  expect(excessOf('[{}]'.repeat(50_000))).toBeUndefined();
});

test('what is accepted fits into a log that can be read back', () => {
  const commands: LoggedCommand[] = [];
  while (excess(apply(MAX_COMMAND_LENGTH), commands) === undefined)
    commands.push({ atUs: 1, command: apply(MAX_COMMAND_LENGTH) });
  expect(commands).toHaveLength(MAX_LOG / MAX_COMMAND_LENGTH);
  expect(excess(apply(MAX_COMMAND_LENGTH), commands)).toBe('full');
  expect(excess({ type: 'kubectl', line: 'get pods' }, commands)).toBeUndefined();
  expect(parseSessionFile({ ...freshSession(), commands }).ok).toBe(true);
});

test('a script is told at once which field is too long; a session that has such a command from before still opens', () => {
  const long = apply(MAX_COMMAND_LENGTH + 1);
  expect(parseCommand(long)).toMatchObject({ ok: false, refusal: { field: 'command.manifest', code: 'long' } });
  expect(parseSessionFile({ ...freshSession(), commands: [{ atUs: 1, command: long }] }).ok).toBe(true);
});
