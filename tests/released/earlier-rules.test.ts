import { expect, test } from 'vitest';
import { gradeHandIn } from '../../src/features/homework/logic/grade.ts';
import { readHandIns } from '../../src/features/homework/logic/hand-in.ts';
import { solution, stormOf } from '../../src/features/storm/logic/draw.ts';
import { scoreOf } from '../../src/features/storm/logic/score.ts';
import { played } from '../../src/features/storm/tests/storm-run.ts';
import '../../src/session/preload.ts';
import { lessonFrom } from '../harness/lessons.ts';
import { openRun } from '../harness/session-run.ts';
import { samplesOf, sessionIn } from './artefacts.ts';

interface Recording {
  readonly name: string;
  readonly session: unknown;
  readonly objects: readonly string[];
  readonly check: string;
  readonly output: string;
}

const { jsonOf, textOf } = samplesOf('earlier-rules');

test.each(jsonOf<Recording[]>('sessions.json').map((one) => [one.name, one] as const))(
  'nothing is lost when %s',
  (_, { session, objects, check, output }) => {
    const { shell } = openRun(sessionIn(session));
    const now = shell('kubectl get pods,deployments,configmaps,secrets,services,pvc -o name').split('\n');
    expect(objects.filter((name) => name !== '' && !now.includes(name))).toEqual([]);
    expect(shell(check)).toBe(output);
  },
);

test('the hand-in keeps the point of each task', () => {
  const [read] = readHandIns(textOf('hand-in.json'));
  const { grade } = gradeHandIn(lessonFrom(textOf('homework.md')), (read as Extract<typeof read, { ok: true }>).value);
  expect(Object.values(grade!.scores!).map(({ points }) => points)).toEqual(Array(8).fill(1));
});

test('a storm of revision 8 keeps its score, which the current rules would change', () => {
  const storm = stormOf('2026-12-31', solution);
  expect(scoreOf(played({ ...storm, revision: 8 }))).toBe(194);
  expect(scoreOf(played(storm))).not.toBe(194);
});
