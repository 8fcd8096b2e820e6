import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { thisEngine } from './engine.ts';
import { freshSession } from './fresh-session.ts';
import { parseSessionFile } from './session-file.ts';

const made = { ...freshSession(), engine: thisEngine, arrivesAt: { atUs: 30_000_000, stateHash: '4bfd4946' } };

test('a session says what made it, and what it came to', () => {
  expect(parseSessionFile(made)).toEqual({ ok: true, value: made });
});

test.each([
  ['session.engine.version', { ...made, engine: { name: 'kubeglass' } }],
  ['session.arrivesAt.atUs', { ...made, arrivesAt: { ...made.arrivesAt, atUs: -1 } }],
  ['session.arrivesAt.stateHash', { ...made, arrivesAt: { atUs: 1, stateHash: 5 } }],
])('%s is refused by its name', (field, session) => {
  expect(parseSessionFile(session)).toMatchObject({ ok: false, refusal: { field } });
});

test('of very many that are wrong the first is named', () => {
  const many = Array.from({ length: 300_000 }, () => ({}));
  expect(parseSessionFile({ ...made, commands: many })).toMatchObject({
    refusal: { field: 'session.commands[0].atUs', code: 'number' },
  });
  const [node] = made.topology.nodes;
  const nodes = [{ ...node, labels: { ...many } }];
  expect(parseSessionFile({ ...made, topology: { ...made.topology, nodes } })).toMatchObject({
    refusal: { field: 'session.topology.nodes[0].labels', code: 'long' },
  });
});

test('a session of a newer Kubeglass is told from a damaged one', () => {
  const refused = (version: unknown) => {
    const found = parseSessionFile({ ...made, version, more: true });
    return found.ok ? undefined : found.refusal;
  };
  expect(refused(2)).toEqual({ field: 'session.version', code: 'newer', limit: '1' });
  for (const version of [0, '2', undefined, null]) expect(refused(version)).toMatchObject({ code: 'version' });
});

test('fields that nobody knows are named, once for all that are alike, and the rest is read', () => {
  const [node] = made.topology.nodes;
  const session = {
    ...made,
    mood: 'calm',
    topology: { ...made.topology, nodes: [node, { ...node, name: 'b', cores: 4 }, { ...node, name: 'c', cores: 8 }] },
    commands: [{ atUs: 5, command: { type: 'kubectl', line: 'get pods', colour: 'red' }, by: 'me' }],
  };
  const found = parseSessionFile(session);
  expect(found).toMatchObject({ ok: true, value: { commands: [{ atUs: 5, command: { line: 'get pods' } }] } });
  expect(found.ok && found.unknown).toEqual([
    'session.topology.nodes[1].cores',
    'session.commands[0].command.colour',
    'session.commands[0].by',
    'session.mood',
  ]);
});

test('the engine signs with the version of the package', () => {
  expect(thisEngine.version).toBe((JSON.parse(readFileSync('package.json', 'utf8')) as { version: string }).version);
});

test('a session says how its names are made; one without that was made when they were drawn', () => {
  const { naming, revision: _, ...released } = freshSession();
  expect(naming).toBe('asked');
  expect(parseSessionFile(released)).toMatchObject({ ok: true, value: { naming: 'drawn' } });
  expect(parseSessionFile({ ...released, naming: 'counted' })).toEqual({
    ok: false,
    refusal: { field: 'session.naming', code: 'choice', limit: 'asked, drawn' },
  });
});
