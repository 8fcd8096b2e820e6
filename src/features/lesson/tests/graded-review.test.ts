import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { lessonFrom } from '../../../../tests/harness/lessons.ts';
import { CURRENT_REVISION } from '../../../protocol/index.ts';
import { checkLesson } from '../logic/check/check.ts';
import { savedTexts } from '../logic/graded/saved-texts.ts';
import { studentsCopy } from '../logic/graded/students-copy.ts';
import { TaskCluster } from '../logic/graded/task-cluster.ts';
import { tasksOf } from '../logic/graded/tasks.ts';
import { lessonFor } from '../logic/student.ts';
import { firstEditions } from '../page/graded/attempt-tasks.ts';

const example = readFileSync(new URL('graded-example.md', import.meta.url), 'utf8');
const examOf = (name: string) => lessonFrom(readFileSync(`lessons/exam-${name}.md`, 'utf8'));
const [cka, ckad] = [examOf('cka'), examOf('ckad')];
const NOT_READY = cka.steps.findIndex(({ id }) => id === 'node-not-ready');

test('every exam task names a view, and every troubleshooting task has a diagnosis', () => {
  for (const { step } of [cka, ckad].flatMap(tasksOf)) {
    expect(step.view, step.id).toBeDefined();
    if (/troubleshoot|debugging/.test([step.domain, step.competencies].join()))
      expect(step.diagnosis, step.id).toBeDefined();
  }
});

test("the exams' first editions have the revisions of their released versions, which hand-ins name", () => {
  const revisions = Object.entries(firstEditions).map(([exam, points]) => {
    const source = readFileSync(`lessons/${exam}.md`, 'utf8')
      .replace(/^## .*Helm[^]*/m, '')
      .replace(/^id: (\S+)\npoints: \d+/gm, (_, id: string) => `id: ${id}\npoints: ${points[id]}`);
    return lessonFrom(source).revision;
  });
  expect(revisions).toEqual(['1txjtfz', 'bmwy6']);
});

test.each(['Ada', 'Quinn'])("a diagnosis shows the fault in %s's own variant", (name) => {
  const task = new TaskCluster(lessonFor(cka, name), NOT_READY);
  const { node, socket } = task.start.values;
  expect(task.diagnose().at(-1)).toEqual({
    command: `ssh ${node} grep containerRuntimeEndpoint /var/lib/kubelet/config.yaml`,
    output: `containerRuntimeEndpoint: unix:///run/containerd/${socket}`,
  });
});

// An attempt from revision 4 had no wrong socket, and keeps its points.
test.each([
  [4, 8],
  [CURRENT_REVISION, 2],
])('under revision %i, repairing only containerd earns %i points', (revision, points) => {
  const task = new TaskCluster({ ...cka, session: { ...cka.session, revision } }, NOT_READY);
  task.perform('ssh {{node}} systemctl enable --now containerd');
  expect(task.score().points).toBe(points);
});

test("lesson check reports a diagnosis that doesn't show the cause", () => {
  const findings = checkLesson(lessonFrom(example.replace("output: '8080'", "output: '9090'")), () => undefined);
  expect(findings.map(({ message }) => message)).toEqual([expect.stringMatching(/diagnosis\[0\].*8080/)]);
});

test("the students' copy has no diagnosis", () => {
  expect(studentsCopy(lessonFrom(example), { source: example, translation: '' }).source).not.toContain('diagnosis');
});

test('saved texts are the changed files, the edits of objects and of files on nodes, and piped manifests', () => {
  const lesson = lessonFrom(example.replace('id: repair\n', 'id: repair\nfiles: {given.yaml: a, kept.yaml: b}\n'));
  const { cluster, start } = new TaskCluster(lesson, 2);
  const type = (line: string): void => (cluster.start(line), cluster.advance(2_000_000));
  const save = (line: string, change: (text: string) => string | null): void => {
    type(line);
    const { edit, text } = cluster.output(0).findLast(({ kind }) => kind === 'editor')!;
    cluster.execute({ type: 'editor', terminal: 'page', edit: edit!, text: change(text) });
    cluster.advance(2_000_000);
  };
  save('vi given.yaml', () => 'draft\n');
  type('sed -i s/draft/final/ given.yaml');
  save('k edit deploy web', () => null);
  for (const port of [81, 80]) save('k edit svc web', (text) => text.replace(/targetPort: \d+/, `targetPort: ${port}`));
  for (const line of ['k apply -f - <<EOF', 'kind: Pod', 'EOF', 'ssh node-1']) type(line);
  save('vi /etc/note', () => 'on a node\n');
  const commands = cluster.session.commands.slice(start.session.commands.length);
  const work = { startUs: start.session.playheadUs, endUs: cluster.nowUs, commands };
  expect(savedTexts(new TaskCluster(lesson, 2), work)).toEqual([
    { name: '~/given.yaml', before: 'a\n', text: 'final\n' },
    {
      name: '~ $ k edit svc web',
      before: expect.stringContaining('targetPort: 8080\n'),
      text: expect.stringContaining('targetPort: 80\n'),
    },
    { name: expect.stringMatching(/node-1.* vi \/etc\/note$/), before: '', text: 'on a node\n' },
    { name: 'k apply -f - <<EOF', text: 'kind: Pod\n' },
  ]);
});
