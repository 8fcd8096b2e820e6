import { expect, test } from 'vitest';
import { runLessonCommand } from '../../src/features/lesson/command/lesson.command.ts';
import { LogFile } from '../../src/hosts/node/data/log-file.ts';
import { type JournalRecord, restore } from '../../src/hosts/node/data/records.ts';
import { openRun } from '../harness/session-run.ts';
import { firstRowOf, linked, replay, samplesOf, sessionIn } from './artefacts.ts';
import { gradesOf } from './command-line.ts';

const { released, jsonOf, textOf } = samplesOf('e6f436fa');

test('the session has its Helm release, and the files of htpasswd and docker login', () => {
  const { shell } = replay(sessionIn(jsonOf('session.json')), 7);
  expect(JSON.parse(shell('helm list -o json'))).toMatchObject([{ name: 'site', status: 'deployed' }]);
  expect(shell('cat auth')).toMatch(/^ana:\$apr1\$/);
  expect(shell('cat ~/.docker/config.json')).toContain(btoa('ana:made-up-pass'));
});

test.each([
  ['live-zones', 7],
  ['live-ha', 6],
  ['live-cloud', 3],
  ['live-gpu', 5],
])('the link that was shared from %s has its %i nodes and the shop', (preset, nodes) => {
  const { cluster, shell } = openRun(linked(jsonOf<Record<string, { share: string }>>('links.json')[preset]!.share));
  expect(cluster.objects('nodes')).toHaveLength(nodes);
  expect(shell('kubectl get deployments -o jsonpath={.items[*].metadata.name}')).toBe('cart shop');
});

test('the lesson passes `lesson check`', () => {
  const lines: string[] = [];
  expect(
    runLessonCommand(['check', released('lesson.md')], (line) => void lines.push(line)),
    lines.join('\n'),
  ).toBe(0);
});

test('the hand-in keeps its marks', () => {
  expect(firstRowOf(gradesOf(released('homework/the-house.md'), released('homework/hand-ins')))).toMatchObject({
    ...firstRowOf(textOf('homework/grades.csv')),
    '"Notes"': expect.any(String),
    '"Source"': expect.any(String),
  });
});

test("the backup's session has the Service of its draft", () => {
  const [{ session }] = jsonOf<{ sessions: [{ session: unknown }] }>('backup.json').sessions;
  expect(replay(sessionIn(session), 7).shell('kubectl get service notes -o jsonpath={..targetPort}')).toBe('8080');
});

test("the class's journal has the student's change", () => {
  const { session } = restore(new LogFile<JournalRecord>(released('class/data/journal')).read());
  const { cluster } = openRun(session!);
  expect(cluster.object('deployments/student-ana-sample/cart')!.spec.replicas).toBe(2);
});
