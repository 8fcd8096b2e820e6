import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { controlPlaneFigure, type Options } from '../../src/app/views/control-plane/draw.ts';
import { keyHistories } from '../../src/app/views/control-plane/revisions.ts';
import { controlPlaneTexts } from '../../src/app/views/control-plane/text/index.ts';
import { drawAll } from '../../src/app/views/drawing/fit.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { workers, type Topology } from '../../src/protocol/scenarios/topology.ts';
import { fitEverywhere, itemsOf, rooms } from '../harness/drawing.ts';
import { startCluster, type TestCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await controlPlaneTexts.load();
let cluster: TestCluster;

function withCluster(topology: Topology): void {
  beforeAll(async () => void (cluster = await startCluster(topology)));
  afterAll(() => cluster.close());
}

/** Checks the drawing in every room, and returns the text equivalent of the largest. */
function look(options: Options = {}): string {
  const snapshot = snapshotOf(cluster.store);
  return fitEverywhere(controlPlaneFigure(snapshot, options)!).sentences.join('\n');
}

describe('one member', () => {
  withCluster(workers({ count: 1 }));
  const run = 'kubectl run web --image=nginx:1.27';

  test.for([
    ['', `${run} --token=wrong`, /Authentication: Refused\nAuthorization: Not reached/],
    ['', `${run} --as=alice`, /Authentication: alice\nAuthorization: Refused[^]*No binding/],
    ['', `${run} --port=99999`, /Validation: Refused\nValidating admission: Not reached[^]*containerPort/],
    ['', `${run} -n nowhere`, /Mutating admission: NamespaceLifecycle\nValidation: Not reached/],
    [
      'kubectl label namespace default pod-security.kubernetes.io/enforce=baseline',
      `${run} --privileged`,
      /Validation: Valid\nValidating admission: PodSecurity[^]*privileged/,
    ],
    [
      'kubectl create quota none --hard=services=0',
      'kubectl create service clusterip a --tcp=80',
      /admission: ResourceQuota/,
    ],
  ] as const)('stops at the stage that refuses it: %s %s', async ([setup, line, expected]) => {
    if (setup) await cluster.kubectl(setup);
    await cluster.wait(1);
    await cluster.kubectl(line);
    expect(look()).toMatch(expected);
    expect(look()).toContain('etcd: Nothing stored');
  });

  test('follows a user through a binding to a role', async () => {
    await cluster.kubectl('kubectl create role reader --verb=get,list --resource=pods');
    await cluster.kubectl('kubectl create rolebinding readers --role=reader --user=alice');
    await cluster.kubectl('kubectl get pods --as=alice');
    expect(look()).toMatch(
      /Validation: Not needed[^]*alice is bound by readers to reader. get, list: pods\nAllowed: list pods/,
    );
    await cluster.kubectl(`${run} --as=alice`);
    expect(look()).toMatch(/bound by readers to reader.*\nNo role allows this: create pods/);
  });

  test('says who was notified of a write', async () => {
    await cluster.kubectl(run);
    await cluster.wait(1);
    expect(look()).toMatch(/Changed by ServiceAccount[^]*kube-scheduler: .*ADDED, revision/);
    expect(look()).toMatch(/kube-proxy: .*Not notified/);
    await cluster.kubectl('kubectl get pods');
    expect(look({ focus: 'watch' })).toMatch(/kubelet: Watches pods.* [1-9]\d* events?/);
  });

  test('shows each write of a pod at the moment of its commit', async () => {
    const { store } = cluster;
    await cluster.kubectl('kubectl run timed --image=nginx:1.27');
    await cluster.wait(15);
    const { versions } = keyHistories(snapshotOf(store), ['pods/default/timed'], 1)[0]!;
    store.seek(versions[0]!.atUs);
    expect(look({ focus: 'keys' })).toMatch(/kube-apiserver: Request received[^]*spec…image: nginx:1.27/);
    const drawing = drawAll(controlPlaneFigure(snapshotOf(store), { focus: 'keys' })!, rooms.desktop);
    expect(JSON.stringify(drawing)).toContain(`revision ${versions[0]!.revision}, `);
    store.seek(versions.at(-1)!.atUs);
    expect(look({ focus: 'keys' })).toContain('status.phase: Running, was Pending');
    store.toPresent();
  });

  test("merges a pod's values that would look the same", () => {
    const snapshot = { ...snapshotOf(cluster.store), subjects: ['pods/default/timed'] };
    const { sentences } = fitEverywhere(controlPlaneFigure(snapshot, { focus: 'keys' })!);
    expect(sentences.join().match(/(?<=phase: )\w+/g)).toEqual(['Pending', 'Pending', 'Running']);
  });

  test("doesn't count the read before a write as polling", async () => {
    await cluster.wait(60);
    await cluster.kubectl('kubectl label pod timed a=b');
    await cluster.kubectl('kubectl get pods');
    expect(look({ focus: 'watch' })).toContain('kubectl get: Asks every time. 1 request');
  });

  test('draws only what a step is about', async () => {
    const { highlight, playback } = cluster.store;
    await cluster.kubectl('kubectl run typo --image=ngnix');
    await cluster.wait(5);
    expect(look({ focus: 'stages' })).toContain('typo: ErrImagePull');
    highlight.setState({ stepFromUs: playback.getState().nowUs, shown: ['kubectl'] });
    expect(look({ focus: 'stages' })).not.toMatch(/typo|kubelet/);
    expect(look({ focus: 'watch' })).not.toContain('kubelet');
    highlight.setState({ stepFromUs: undefined, shown: [] });
  });

  test('masks a Secret', async () => {
    await cluster.kubectl('kubectl create secret generic db --from-literal=password=hunter2');
    expect(look()).toContain('data.password: ••••');
    const drawing = drawAll(controlPlaneFigure(snapshotOf(cluster.store))!, rooms.desktop);
    expect(JSON.stringify(drawing)).not.toMatch(/hunter2|aHVudGVyMg/);
  });

  test('keeps an old value until it is compacted', async () => {
    const key = 'configmaps/default/theme';
    await cluster.kubectl('kubectl create configmap theme --from-literal=color=blue');
    const selected = { key, revision: Number(cluster.store.world.object(key)!.object.metadata.resourceVersion) };
    const beforeUs = snapshotOf(cluster.store).atUs;
    await cluster.kubectl(`kubectl patch configmap theme -p '{"data":{"color":"pink"}}'`);
    expect(look({ focus: 'keys' })).toContain('data.color: pink, was blue');
    expect(look({ focus: 'keys', selected })).toContain('data.color: blue');
    const past = fitEverywhere(
      controlPlaneFigure({ ...snapshotOf(cluster.store), atUs: beforeUs }, { focus: 'keys' })!,
    );
    expect(itemsOf(past, 'text').map(({ text }) => text)).toContain('Port 2379');
    expect(itemsOf(past, 'text').filter(({ text }) => text.includes('pink'))).toEqual([]);
    await cluster.wait(620);
    expect(look({ focus: 'keys', selected })).toContain('This value was compacted');
    expect(look({ focus: 'keys' })).not.toContain('blue');
  });

  test("draws a named key's old value at the revisions that etcdctl can read, after any number of writes", async () => {
    cluster.store.highlight.setState({ shown: ['configmap/theme'] });
    const key = 'configmaps/default/theme';
    const selected = { key, revision: Number(cluster.store.world.object(key)!.object.metadata.resourceVersion) };
    expect(look({ focus: 'keys' })).toMatch(/Compacted. Can no longer be read\n.*Current value. data.color: pink/);
    for (const color of 'abcdefghij')
      await cluster.kubectl(`kubectl patch cm theme -p '{"data":{"color":"${color}"}}'`);
    expect(look({ focus: 'keys' })).not.toContain('pink');
    const [, ...ends] = /Revision (\d+)–(\d+): Old value. data.color: pink/.exec(look({ focus: 'keys', selected }))!;
    for (const end of ends) {
      const input = `etcdctl get --rev=${end} /registry/${key}\n`;
      expect((await cluster.run({ type: 'terminal', terminal: 'main', input })).stdout).toContain('pink');
    }
  });
});

describe('three members', () => {
  withCluster(workers({ count: 1, replicas: 3 }));

  test("shows each member's revision under the keys", () => {
    const figure = controlPlaneFigure(snapshotOf(cluster.store), { focus: 'keys' })!;
    const { sentences } = fitEverywhere(figure, rooms.laptopWithTerminal);
    expect(sentences.filter((line) => /^etcd-\d: revision \d+$/.test(line))).toHaveLength(3);
  });

  test("draws a question's choices on a phone too, without the count of votes", () => {
    const offered = ['control-plane-3/kube-apiserver', 'etcd-2/etcd'];
    const figure = controlPlaneFigure({ ...snapshotOf(cluster.store), offered }, { focus: 'leader' })!;
    const drawing = fitEverywhere(figure, rooms.phone);
    expect(itemsOf(drawing, 'thing').map(({ target }) => target?.key)).toEqual(expect.arrayContaining(offered));
    expect(drawing.sentences.join()).not.toContain('3 of 3');
  });

  test('shows the leaders, and loses the quorum with the second member', async () => {
    expect(look().match(/^(etcd-\d|.*kube-scheduler|.*manager): Leader/gm)).toHaveLength(3);
    await cluster.run({ type: 'fault', fault: 'stop', target: 'etcd-1/etcd' });
    await cluster.wait(5);
    expect(look({ onToggle: () => {} })).toContain('etcd accepts writes. 2 of 3');
    await cluster.run({ type: 'fault', fault: 'power-off', target: 'etcd-2' });
    await cluster.wait(5);
    expect(look()).toMatch(/Quorum lost[^]*etcd-1: Stopped\netcd-2: No power\netcd-3: No leader/);
    await cluster.wait(12);
    expect(look().match(/(kube-scheduler|manager): Lost its Lease/g)).toHaveLength(2);
  });
});
