import { expect, test } from 'vitest';
import type { SimulationCommand } from '../commands/commands.ts';
import { freshSession } from '../sessions/fresh-session.ts';
import { HangPolicy } from './hang.ts';
import type { SessionFile } from '../sessions/session-file.ts';

const fresh = freshSession('hang');
const kubectl = (line: string): SimulationCommand => ({ type: 'kubectl', line });
const read: SimulationCommand = {
  type: 'api',
  call: 1,
  request: { user: '', userAgent: '', path: '/api', accept: '' },
};
/** One command per microsecond, from 0. */
const sessionOf = (...commands: SimulationCommand[]): SessionFile => ({
  ...fresh,
  commands: commands.map((command, atUs) => ({ atUs, command })),
});

test('with an unknown cause, the latest changes before the hang are removed, twice as many each time', () => {
  const policy = new HangPolicy();
  const hang = { atUs: 4 };
  const first = policy.recover(sessionOf(...['a', 'b', 'c', 'd'].map(kubectl), read, kubectl('later')), hang);
  expect(first.report).toMatchObject({ command: 'kubectl d', isGuess: true });
  const second = policy.recover(first.session, hang);
  expect(second.session.commands.map(({ command }) => command)).toEqual([kubectl('a'), read, kubectl('later')]);
  expect(policy.recover(second.session, { atUs: 600_000_000 }).report.command).toBe('kubectl later');
});

test('the limit is 5 seconds, longer for a large cluster, and doubles when restarts remove nothing', () => {
  const policy = new HangPolicy();
  const { topology } = fresh;
  expect(policy.limitMs({ ...topology, nodes: Array.from({ length: 5_000 }, () => topology.nodes[0]!) })).toBe(55_000);
  const limits = [1, 2, 3].map(() => (policy.recover(fresh, { atUs: 0 }), policy.limitMs(topology)));
  expect(limits).toEqual([5_000, 10_000, 20_000]);
});

test('the restarted session has no outdated state hash, and the report is short and safe to print', () => {
  const session = { ...sessionOf(kubectl(`\u001b[2J${'x'.repeat(999)}`)), arrivesAt: { atUs: 1, stateHash: '0' } };
  const recovery = new HangPolicy().recover(session, { atUs: 0, cause: [0] });
  expect(recovery.session).toEqual(fresh);
  expect(recovery.report.command).toMatch(/^kubectl {2}\[2Jx{188}…$/);
});
