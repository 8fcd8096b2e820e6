import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { changeLanguage } from '../../src/app/i18n/index.ts';
import { controllerTiming } from '../../src/read-cluster/timings.ts';
import { fit } from '../../src/app/views/drawing/fit.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { imageFlowFigure } from '../../src/app/views/node/draw-image-flow.ts';
import { nodeFigure } from '../../src/app/views/node/draw.ts';
import { chooseNode } from '../../src/app/views/node/subject.ts';
import { nodeTexts } from '../../src/app/views/node/text/index.ts';
import { workers, type Topology } from '../../src/protocol/scenarios/topology.ts';
import { fitEverywhere, rooms } from '../harness/drawing.ts';
import { startCluster, type TestCluster } from '../harness/random-cluster.ts';

await changeLanguage('en');
await nodeTexts.load();
let cluster: TestCluster;

function withCluster(topology: Topology): void {
  beforeAll(async () => void (cluster = await startCluster(topology)));
  afterAll(() => cluster.close());
}

/** Checks the drawing in every room, and returns its text equivalent. */
function look(name = 'node-1', ...shown: string[]): string {
  const snapshot = { ...snapshotOf(cluster.store), shown };
  return fitEverywhere(nodeFigure(snapshot, name)!).sentences.join('\n');
}

/** Runs the cluster in steps of half a second until the drawing matches, and returns its text. */
async function until(pattern: RegExp, name?: string): Promise<string> {
  const text = (): string =>
    fit(nodeFigure(snapshotOf(cluster.store), name ?? 'node-1')!, rooms.desktop).sentences.join('\n');
  for (let step = 0; step < 200 && !pattern.test(text()); step++) await cluster.wait(0.5);
  expect(look(name)).toMatch(pattern);
  return text();
}

describe('a node with Docker Engine', () => {
  const topology = workers({ count: 1 });
  withCluster({ ...topology, nodes: topology.nodes.map((node) => ({ ...node, runtime: 'docker' })) });
  const flow = (): string => fitEverywhere(imageFlowFigure(snapshotOf(cluster.store))).sentences.join('\n');

  test("follows an image from the user's computer through the registry", async () => {
    expect(flow()).toMatch(/Your computer: No images[^]*kubelet → cri-dockerd → Docker Engine/);
    await cluster.run({
      type: 'terminal',
      terminal: 'main',
      input: 'echo FROM nginx > Dockerfile; docker build -t you/a:1 .\n',
    });
    await cluster.kubectl('kubectl run a --image=you/a:1');
    await cluster.wait(5);
    expect(flow()).toContain('Your computer: you/a:1\nImage registry: Public images\nnode-1: Pull failed');
    await cluster.run({ type: 'terminal', terminal: 'main', input: 'docker push you/a:1\n' });
    await cluster.wait(60);
    expect(flow()).toMatch(/registry: you\/a:1\nnode-1: Pull\n.*you\/a:1\na: Running/);
  });

  test('leaves out the files and the network in a step about CRI', () => {
    const text = fitEverywhere(nodeFigure(snapshotOf(cluster.store), 'node-1', true)!).sentences.join();
    expect(text).toMatch(/StartContainer.*Images \(1\)/);
    expect(text).not.toMatch(/manifests|kube-proxy/);
  });

  test('reaches it only through cri-dockerd', async () => {
    expect(look()).toContain('through cri-dockerd');
    await cluster.run({ type: 'fault', fault: 'stop', target: 'node-1/cri-dockerd' });
    await until(/Can’t reach the container runtime/);
  });
});

describe('a worker without an API server', () => {
  withCluster(workers({ count: 1 }));

  test("counts a restart that the pod's status doesn't have", async () => {
    await cluster.kubectl('kubectl run web --image=nginx:1.27');
    await until(/web: Running\./);
    await cluster.wait(10);
    await cluster.run({ type: 'fault', fault: 'stop', target: 'control-plane/kube-apiserver' });
    await cluster.run({ type: 'fault', fault: 'crash-container', target: 'default/web' });
    await until(/web: Running, 1 restart\./);
  });
});

describe('a worker', () => {
  withCluster(workers({ count: 1 }));
  const target = 'node-1';

  test('follows a pull through the CRI calls, and shows one that fails', async () => {
    await cluster.kubectl('kubectl run web --image=nginx:1.27');
    const pulling = await until(/nginx:1.27, \d of \d layers/);
    expect(pulling).toContain('RunPodSandbox (done), PullImage (in progress)');
    expect(pulling).toMatch(/web: Pulling the image, \d+%. Sandbox: 10\./);
    expect(await until(/web: Running/)).toMatch(/StartContainer \(done\)[^]*Images \(1\).*nginx:1.27/);
    const { highlight, playback } = cluster.store;
    highlight.setState({ stepFromUs: playback.getState().nowUs });
    expect(look(), 'in a later step').not.toContain('StartContainer');
    highlight.setState({ shown: ['cri'] });
    expect(look(), 'in a later step about the calls').toContain('StartContainer');
    highlight.setState({ stepFromUs: undefined, shown: [] });
    await cluster.kubectl('kubectl run typo --image=nginx:no-such-tag');
    await until(/PullImage \(failed\)[^]*The last pull failed/);
  });

  test('keeps showing files and containers while the kubelet and the runtime are stopped', async () => {
    const manifest =
      'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: "nginx:1.27"}]}';
    await cluster.run({ type: 'fault', fault: 'stop', target: 'node-1/kubelet' });
    await cluster.run({ type: 'fault', fault: 'write-manifest', target, file: 'a.yaml', manifest });
    await cluster.run({ type: 'fault', fault: 'stop', target: 'node-1/containerd' });
    await cluster.wait(60);
    expect(look()).toMatch(
      /a.yaml: Not read[^]*Containers: web \(Running\)[^]*node-1: NotReady\nHeartbeat [67]\d s ago/,
    );
    await cluster.run({ type: 'fault', fault: 'start', target: 'node-1/containerd' });
    await cluster.run({ type: 'fault', fault: 'start', target: 'node-1/kubelet' });
    await until(/a-node-1: Running[^]*Mirror pods \(1\): a-node-1/);
  });

  test('shows memory pressure and the pods that it evicts', async () => {
    await cluster.run({ type: 'fault', fault: 'fill-memory', target, percent: 100 });
    await until(/Memory: 99% used[^]*: Evicted[^]*MemoryPressure/);
  });

  test('has no containers without power', async () => {
    await cluster.run({ type: 'fault', fault: 'power-off', target });
    await cluster.wait(1);
    expect(look()).toMatch(/kubelet: No power[^]*a.yaml/);
    expect(look()).not.toContain('Containers:');
  });
});

describe('bare machines', () => {
  withCluster({ ...workers({ count: 1 }), bare: true });

  test('shows the static pods before there is an API server, and their mirror pods after', async () => {
    expect(await until(/Restart in/)).toMatch(/Not part of a cluster[^]*no configuration[^]*Not running yet/);
    await cluster.run({ type: 'terminal', terminal: 'main', input: 'ssh control-plane kubeadm init &\n' });
    expect(await until(/etcd-control-plane: .*Not in the API/, 'control-plane')).toContain('Found 4 static pod');
    expect(await until(/Mirror pods \(4\)/, 'control-plane')).toContain('NotReady: no network plugin');
    expect(look()).toContain('Has no Node object');
  });

  test('turns to the machine that the user acts on, unless a pod is the subject', async () => {
    expect(chooseNode(snapshotOf(cluster.store), 'node-1')).toBe('control-plane');
    await cluster.run({ type: 'fault', fault: 'stop', target: 'node-1/kubelet' });
    await cluster.wait(1);
    const snapshot = snapshotOf(cluster.store);
    expect(chooseNode(snapshot, 'control-plane')).toBe('node-1');
    const subjects = ['node-1/kubelet', 'pods/kube-system/etcd-control-plane'];
    expect(chooseNode({ ...snapshot, subjects })).toBe('control-plane');
  });

  test('points out a mirror pod that was deleted, and the certificate of an earlier cluster', async () => {
    expect(look('control-plane') + look()).not.toMatch(/re-created|ca\.crt/);
    await cluster.kubectl('kubectl delete pod -n kube-system etcd-control-plane');
    await until(/etcd-control-plane: Deleted, then re-created/, 'control-plane');
    expect(look('control-plane', 'pod/kube-system/etcd-control-plane')).toBe(
      'Pod object: Deleted\nPod object: Created again\nManifest file: etcd.yaml\nContainer: Running, 0 restarts',
    );
    const input = "ssh node-1 'mkdir -p /etc/kubernetes/pki; touch /etc/kubernetes/pki/ca.crt'\n";
    await cluster.run({ type: 'terminal', terminal: 'main', input });
    await until(/ca\.crt/);
  });

  test("counts down the grace period in the controller manager's flag", async () => {
    const edit = 's/- kube-controller-manager$/&\\n    - --node-monitor-grace-period=20s/';
    const input = `ssh control-plane "sed -i '${edit}' /etc/kubernetes/manifests/kube-controller-manager.yaml"\n`;
    await cluster.run({ type: 'terminal', terminal: 'main', input });
    await cluster.wait(40);
    const { world, topology } = snapshotOf(cluster.store);
    expect(controllerTiming(world, topology, 'nodeMonitorGracePeriodMs')).toBe(20_000);
  });

  test.each([
    ['kube-apiserver', '/etc/kubernetes/manifests/kube-apiserver.yaml', ':2379', ':2380', 'Client port'],
    ['kubelet', '/var/lib/kubelet/config.yaml', 'ca.crt', 'other.crt', 'Exists'],
  ])('draws a broken setting of %s in a step that names it', async (component, file, good, bad, note) => {
    expect(look('control-plane', component)).not.toContain('can’t start');
    const input = `ssh control-plane 'sed -i s/${good}/${bad}/ ${file}; systemctl restart kubelet'\n`;
    await cluster.run({ type: 'terminal', terminal: 'main', input });
    await cluster.wait(5);
    expect(look('control-plane', component)).toMatch(
      new RegExp(`${component} can’t start\n.*${good}: ${note}\n.*${bad}: No`),
    );
    expect(look('control-plane')).not.toContain('can’t start');
  });
});
