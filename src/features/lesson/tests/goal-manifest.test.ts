import { expect, test } from 'vitest';
import { lessonAt, lessonPaths } from '../../../../tests/harness/lessons.ts';
import '../../../session/preload.ts';
import { LessonCluster } from '../logic/lesson-cluster.ts';
import { merged } from '../logic/manifest/differences.ts';
import {
  applied,
  applyCommands,
  driftOf,
  following,
  freshDraft,
  isPending,
  objectsText,
} from '../logic/manifest/draft.ts';
import { manifestSolution } from '../logic/manifest/solution.ts';
import { wrongSelector } from '../logic/wrong-selector.ts';
import { solutionLines } from '../page/goal/solution-lines.ts';
import { readLesson } from '../logic/read.ts';
import { foldedRanges } from '../page/goal/folded-lines.ts';
import { fieldHelp } from '../text/en/field-help.ts';

const lessonWith = (fields: string, front = '') =>
  readLesson(
    `---\nkubeglass: 1\nid: a\ntitle: A\nscenario: {nodes: 1, running: []}\nstartAtMs: 8000\n${front}---\n## A\n\`\`\`yaml step\ncheck: [{get: pods}]\nsolution: ls\n${fields}\n\`\`\``,
  );

function valid(fields: string) {
  const read = lessonWith(fields);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

function editorOf(
  reference = 'deployment/web',
  create = 'kubectl create deployment web --image=nginx:1.26',
  more = {},
) {
  const manifest = { objects: [reference], ...more };
  const cluster = new LessonCluster(valid('').session);
  const { tables } = cluster;
  const editor = {
    cluster,
    tables,
    draft: freshDraft(''),
    type(line: string) {
      cluster.start(line);
      cluster.advance(500_000);
      editor.draft = following(editor.draft, objectsText(manifest, tables, editor.draft.base));
    },
    edit(from: string | RegExp, to: string) {
      expect(editor.draft.text).toMatch(from);
      editor.draft = { ...editor.draft, text: editor.draft.text.replace(from, to) };
    },
    apply() {
      for (const command of applyCommands(manifest, editor.draft.text, tables)) {
        const call = cluster.execute(command);
        cluster.advance(500_000);
        expect(call.result).toMatchObject({ exitCode: 0 });
      }
      editor.draft = applied(manifest, tables, editor.draft.text);
    },
    isPending: () => isPending(manifest, editor.draft, tables),
    spec: () => tables.objects.get('deployments/default/web')!.object.spec,
  };
  editor.type(create);
  return editor;
}

test('the manifest leaves out defaults, and applying it unchanged changes nothing', () => {
  const editor = editorOf();
  const before = editor.spec();
  expect(editor.draft.text).not.toMatch(/status|uid|dnsPolicy|imagePullPolicy|terminationMessage/);
  expect(editor.isPending()).toBe(false);
  editor.apply();
  expect(editor.spec()).toEqual(before);
});

test("a change in the terminal joins the learner's edit, also after the text was invalid", () => {
  const editor = editorOf();
  editor.edit('nginx:1.26', '"nginx:1.27');
  editor.type('kubectl scale deployment web --replicas=2');
  editor.edit('"nginx', 'nginx');
  editor.type('kubectl set env deployment/web A=b');
  expect(editor.draft.conflicts).toEqual([]);
  editor.apply();
  const containers = [{ image: 'nginx:1.27', env: [{ name: 'A' }] }];
  expect(editor.spec()).toMatchObject({ replicas: 2, template: { spec: { containers } } });
});

test('a field that changed in both places, and a deleted object, are reported', () => {
  const editor = editorOf();
  editor.edit('replicas: 1', 'replicas: 3 # mine');
  editor.type('kubectl scale deployment web --replicas=2');
  expect(editor.draft).toMatchObject({ conflicts: ['replicas'], text: expect.stringContaining('3 # mine') });
  editor.type('kubectl delete deployment web');
  expect(editor.draft.conflicts).toEqual(['replicas', 'Deployment/web']);
});

test('deleting lines removes a field that a command added', () => {
  const editor = editorOf();
  editor.type('kubectl set env deployment/web A=b');
  editor.edit(/\n +env:\n.*\n.*/, '');
  editor.apply();
  expect([editor.spec().template.spec.containers[0].env, editor.isPending()]).toEqual([undefined, false]);
});

test("a Secret's plain text becomes its data, and an added object is followed from then on", () => {
  const editor = editorOf('secret/db', 'kubectl create secret generic db --from-literal=a=b');
  editor.edit('data:\n  a: Yg==', 'stringData:\n  a: c');
  editor.edit(/$/, '\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: more}}');
  editor.apply();
  editor.type('kubectl label cm more x=z');
  expect(editor.draft.text).toMatch(/\ndata:\n {2}a: Yw==[^]*x: z/);
  expect(editor.isPending()).toBe(false);
});

test('a file that would undo a command names the field', () => {
  const editor = editorOf();
  editor.apply();
  const file = editor.draft.text;
  editor.type('kubectl scale deployment web --replicas=2');
  expect(driftOf(file, editor.tables)).toEqual(['replicas']);
  expect(driftOf(file.replace('replicas: 1', 'replicas: 2'), editor.tables)).toEqual([]);
});

test("items without names aren't mixed up when a list has changed its length", () => {
  expect(merged([{ a: 1 }, { b: 1 }], [{ b: 1 }], [{ a: 1, c: 2 }, { b: 1 }])).toEqual([{ b: 1 }]);
});

test('everything is folded but the named fields, the changed lines and their parents', () => {
  const { text: original } = editorOf().draft;
  const text = original.replace('replicas: 1', 'replicas: 2');
  const shown = foldedRanges(text, ['image'], original).reduceRight(
    (rest, { from, to }) => rest.slice(0, from) + rest.slice(to),
    text,
  );
  expect(shown.replace(/\s+/g, ' ')).toBe(
    'kind: Deployment spec: replicas: 2 template: spec: containers: - name: nginx image: nginx:1.26',
  );
});

const linesOf = (count: number, line: string): string => `\n${line}`.repeat(count);

test("a final newline isn't folded as if it were a field", () => {
  const text = `kind: NetworkPolicy\nspec:\n  ingress:${linesOf(20, '  - from: []')}\n  a: b\n  c: d\n`;
  expect(foldedRanges(text, ['ingress'], text)).toEqual([]);
});

test.each([
  [9, 10, 0],
  [10, 10, 1],
  [20, 2, 0],
  [20, 3, 1],
])('%i lines to show and %i others get %i folds', (shown, others, folds) => {
  const text = `kind: A${linesOf(shown, 'a: 1')}${linesOf(others, 'b: 1')}`;
  expect(foldedRanges(text, ['a'], text)).toHaveLength(folds);
});

test('every field that a built-in goal names has help in plain words', () => {
  const named = lessonPaths.map(lessonAt).flatMap(({ steps }) => steps.flatMap((step) => step.manifest?.fields ?? []));
  const explained = Object.keys(fieldHelp.fields).map((key) => key.split('/').at(-1));
  expect(named.filter((field) => !explained.includes(field.split('.').at(-1)))).toEqual([]);
});

test("adding a manifest keeps a lesson's revision, so hand-ins stay valid", () => {
  expect(valid('manifest: {file: a.yaml}').revision).toBe(valid('').revision);
});

test.each([
  ['{}', '', 'manifest', 'noSource'],
  ['{file: a, objects: [pod/a]}', '', 'manifest.file', 'misplaced'],
  ["{text: 'a: ['}", '', 'manifest.text', 'invalid'],
  ['{file: a}', 'challenge: true\n', 'manifest', 'misplaced'],
])('the manifest %s is refused', (manifest, front, field, reason) => {
  expect(lessonWith(`manifest: ${manifest}`, front)).toMatchObject({ problems: [{ field, reason }] });
});

test("adding `solved` and `waiting` keeps a lesson's revision", () => {
  expect(valid('solved: It works.\nwaiting: It starts.').revision).toBe(valid('').revision);
});

test('a default that the goal names with its parent is shown', () => {
  const { tables } = editorOf();
  const textWith = (field: string) => objectsText({ objects: ['deployment/web'], fields: [field] }, tables);
  expect(textWith('spec.dnsPolicy')).toContain('dnsPolicy: ClusterFirst');
  expect(textWith('dnsPolicy')).not.toContain('dnsPolicy');
});

test('with `force`, an immutable field can be corrected', () => {
  const editor = editorOf('priorityclass/a', 'kubectl create priorityclass a --value=1', { force: true });
  editor.edit('PreemptLowerPriority', 'Never');
  editor.apply();
  expect(editor.tables.objects.get('priorityclasses/a')!.object['preemptionPolicy']).toBe('Never');
});

test('a solution becomes YAML, apart from the commands that are not about the manifest', () => {
  const { original, text, first, last } = manifestSolution({
    home: '',
    session: editorOf().cluster.session,
    manifest: { objects: ['deployment/web'] },
    actions: ['kubectl get pods', 'kubectl scale deployment web --replicas=2', 'kubectl cordon node-1'],
  })!;
  expect([first, last]).toEqual([['kubectl get pods'], ['kubectl cordon node-1']]);
  expect(solutionLines(original, text).map((line) => line.sign + line.text)).toEqual([
    ' kind: Deployment ⋯',
    ' spec:',
    '-  replicas: 1',
    '+  replicas: 2',
  ]);
});

const patch = (spec: string) => `kubectl patch deployment web -p 'spec: {template: {spec: {${spec}}}}'`;
const spread =
  'maxSkew: 1, topologyKey: a, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: api}}';

test.each([
  ['kubectl expose deployment web --port=80', undefined],
  ['kubectl expose deployment web --port=80 --selector=app=shop', 'otherPods selector app=shop `app=web`'],
  ['kubectl create pdb budget --selector=name=web --min-available=1', 'noPod selector name=web `app=web`'],
  [patch(`topologySpreadConstraints: [{${spread}}]`), 'otherPods labelSelector app=api `app=web`'],
  [
    patch('nodeSelector: {kubernetes.io/os: Linux}'),
    'noNode nodeSelector kubernetes.io/os=Linux `kubernetes.io/os=linux`',
  ],
])('the wrong selector after %s is %s', (line, expected) => {
  const { tables, type } = editorOf();
  type(line);
  const wrong = wrongSelector(
    tables,
    [...tables.objects.keys()].filter((key) => key.includes('/default/')),
  );
  expect(wrong && `${wrong.reason} ${wrong.field} ${wrong.selector} ${wrong.labels}`).toBe(expected);
});
