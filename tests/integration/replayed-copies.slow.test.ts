import { describe, expect, test } from 'vitest';
import { LessonCluster } from '../../src/features/lesson/logic/lesson-cluster.ts';
import { applyCommands } from '../../src/features/lesson/logic/manifest/draft.ts';
import { inputsOf } from '../../src/features/roles/logic/inputs.ts';
import { commandOf, evictPods, markNotReady } from '../../src/features/roles/logic/moves.ts';
import { freshSession, parseSessionFile, type SimulationCommand } from '../../src/protocol/index.ts';
import { HeadlessCluster } from '../../src/session/index.ts';
import { addStartupWrites } from '../harness/extra-writes.ts';
import { accepted } from '../released/artefacts.ts';

function record() {
  const cluster = new LessonCluster(freshSession('copies'));
  const calls: ReturnType<typeof cluster.execute>[] = [];
  const run = (command: SimulationCommand) => {
    calls.push(cluster.execute(command));
    cluster.advance(10_000_000);
    return calls.at(-1)!.result?.stdout ?? '';
  };
  const type = (line: string, terminal = 'page') => run({ type: 'terminal', terminal, input: `${line}\n` });
  const save = (change: (text: string) => string) => {
    const { edit, text } = cluster.output(0).findLast(({ kind }) => kind === 'editor')!;
    run({ type: 'editor', terminal: 'page', edit: edit!, text: change(text), keepOpen: 'on-error' });
  };
  const send = (request: object) => {
    const to = { group: '', version: 'v1', resource: 'configmaps', namespace: 'default', name: 'note' };
    const from = { user: 'kubernetes-admin', userAgent: 'kubectl' };
    run({ type: 'api', call: calls.length, request: { verb: 'update', ...to, ...from, ...request } });
  };
  type('kubectl create configmap note --from-literal=color=green; kubectl create deploy web --image=nginx -r 3');
  const note = () => cluster.object('configmaps/default/note')!;
  const interfere = () => type('kubectl label configmap note seen=yes', 'other');
  return { cluster, calls, run, type, save, send, note, interfere };
}

const blue = (text: string) => text.replace('green', 'blue');
const versioned = (text: string, version = '1') => text.replace(/(resourceVersion: )"\d+"/, `$1"${version}"`);
const GET = 'kubectl get configmap note -o yaml';
const data = { color: 'blue' };

const cases: [name: string, color: string | undefined, work: (user: ReturnType<typeof record>) => unknown][] = [
  ['kubectl edit', 'blue', ({ type, save }) => (type('kubectl edit configmap note'), save(blue))],
  ['kubectl edit of a list', 'blue', ({ type, save }) => (type('kubectl edit configmaps,deployments'), save(blue))],
  [
    'kubectl edit while the object changes',
    'blue',
    ({ type, save, interfere }) => (type('kubectl edit configmap note'), interfere(), save(blue)),
  ],
  [
    'JSON in vi',
    'blue',
    ({ type, save }) => (type('kubectl get cm note -o json > n; vi n; kubectl replace -f n'), save(blue)),
  ],
  [
    'a stale file',
    'green',
    ({ type, save, interfere }) => (type(`${GET} > n; vi n; kubectl replace -f n`), interfere(), save(blue)),
  ],
  [
    'a made-up resourceVersion',
    'green',
    ({ type, save }) => (type(`${GET} > n; vi n; kubectl replace -f n`), save((text) => versioned(blue(text)))),
  ],
  [
    'a retyped resourceVersion',
    'blue',
    ({ type, save, interfere, note }) => {
      type(`${GET} > n; vi n; kubectl replace -f n`);
      interfere();
      save((text) => versioned(blue(text), note().metadata.resourceVersion));
    },
  ],
  [
    'a repaired syntax error',
    'blue',
    ({ type, save }) => {
      type(`${GET} > n; vi n; vi n; kubectl apply -f n`);
      save((text) => text.replace('green', '[blue'));
      save((text) => text.replace('[blue', 'blue'));
    },
  ],
  ['a here-document', 'blue', ({ type }) => type(`kubectl replace -f - <<'EOF'\n${blue(type(GET))}EOF`)],
  [
    'YAML pasted into a goal',
    'blue',
    ({ type, run, cluster }) => applyCommands({ file: 'n.yaml' }, blue(type(GET)), cluster.tables).map(run),
  ],
  ["a client's update", 'blue', ({ send, note, interfere }) => (interfere(), send({ body: { ...note(), data } }))],
  [
    "a client's update of a compacted version",
    'green',
    ({ send, note, interfere, cluster }) => {
      const body = { ...note(), data };
      interfere();
      cluster.advance(660_000_000);
      send({ body });
    },
  ],
  [
    "a client's JSON patch",
    'blue',
    ({ send, note }) => {
      const guard = { op: 'test', path: '/metadata/resourceVersion', value: note().metadata.resourceVersion };
      const body = [guard, { op: 'replace', path: '/data', value: data }];
      send({ verb: 'patch', contentType: 'application/json-patch+json', body });
    },
  ],
  [
    "a client's deletion with a precondition",
    undefined,
    ({ send, note }) =>
      send({ verb: 'delete', query: { preconditions: { resourceVersion: note().metadata.resourceVersion } } }),
  ],
  [
    "the node controller's moves",
    'green',
    ({ run, cluster, calls }) => {
      run({ type: 'fault', fault: 'power-off', target: 'node-1' });
      const node = () => inputsOf(cluster.tables).nodes.find(({ name }) => name === 'node-1')!;
      for (const move of [markNotReady, evictPods]) run(commandOf(move(node(), cluster.nowUs)));
      expect(calls.slice(-2).map(({ result }) => result?.exitCode)).toEqual([0, 0]);
    },
  ],
];

const colorIn = (cluster: HeadlessCluster) =>
  (cluster.object('configmaps/default/note')?.['data'] as typeof data | undefined)?.color;

describe('a replay ends as the original did', () => {
  test.each(cases)('%s', (_, color, work) => {
    const user = record();
    work(user);
    expect(colorIn(user.cluster)).toBe(color);
    const saved = JSON.stringify(user.cluster.session);
    const withoutSources = saved.replaceAll(/,"copiedFrom":\[[^\]]*\]/g, '');
    expect(withoutSources).not.toBe(saved);
    for (const [file, writes] of [
      [saved, 0],
      [saved, 500],
      [withoutSources, 0],
      [withoutSources, 1],
    ] as const) {
      addStartupWrites(writes);
      const session = accepted(parseSessionFile(JSON.parse(file)));
      const replay = new HeadlessCluster(session);
      expect(replay.hash().state === user.cluster.hash().state).toBe(writes === 0);
      expect(colorIn(replay)).toBe(color);
      expect(session.commands.map(({ command }) => replay.replayed.get(command)?.exitCode)).toEqual(
        user.calls.map(({ result }) => result?.exitCode),
      );
    }
  });
});

test('a save takes its uid and creationTimestamp from the replay too', () => {
  const { type, save, cluster } = record();
  type(`${GET} > n; vi n; kubectl replace -f n`);
  save(blue);
  const [create, ...rest] = cluster.session.commands;
  const commands = [{ ...create!, atUs: create!.atUs + 3_000_000 }, ...rest];
  const replay = new HeadlessCluster({ ...cluster.session, seed: 'other', commands });
  expect(colorIn(replay)).toBe('blue');
  const { creationTimestamp } = replay.object('configmaps/default/note')!.metadata;
  expect(replay.files().find(({ path }) => path.endsWith('/n'))!.text).toContain(creationTimestamp);
});
