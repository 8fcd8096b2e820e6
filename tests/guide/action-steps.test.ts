import { describe, expect, onTestFinished, test } from 'vitest';
import { actionsOf } from '../../src/app/state/queries/actions.ts';
import type { FaultType, SessionFile, SimulationCommand } from '../../src/protocol/index.ts';
import { minikubeCluster, workers } from '../../src/protocol/scenarios/topology.ts';
import { quietShop } from '../harness/quiet-shop.ts';
import { startCluster } from '../harness/random-cluster.ts';
import { openShop, statusOf } from '../harness/status.ts';

/** A kubectl line, any other command, or seconds to wait. */
type Move = string | SimulationCommand | number;

const fault = (type: FaultType, target: string | string[]): Move => ({ type: 'fault', fault: type, target });
const load = (requestsPerSecond: number): Move => ({ type: 'traffic', service: 'shop', requestsPerSecond });
const typed = (line: string): Move => ({ type: 'terminal', terminal: 'page', input: `${line}\n` });
const apply = (...objects: object[]): Move => ({
  type: 'apply',
  manifest: objects.map((object) => JSON.stringify(object)).join('\n---\n'),
});
const workload = (kind: string, name: string, replicas: number) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: 'nginx:1.27' }] } },
  },
});
const service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web' },
  spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
};
const POD = 'shop-66d4c6d7b5-rkxfb';

async function open(first?: SessionFile) {
  const cluster = await openShop(first);
  onTestFinished(() => cluster.close());
  const { store } = cluster;
  /** Makes the moves, and returns what the guide says then. Its Korean is checked too. */
  const play = async (...moves: Move[]) => {
    for (const move of moves) {
      if (typeof move === 'number') await cluster.wait(move);
      else await cluster.run(typeof move === 'string' ? { type: 'kubectl', line: move } : move);
    }
    const [english, korean] = [await statusOf(store), await statusOf(store, 'ko')];
    const texts = JSON.stringify([english.headline, english.steps, korean.headline, korean.steps]);
    expect(texts).not.toMatch(/\{\{|undefined|NaN|\([가를는와으]\)|\b(step|stored|wait|result|blocked|name)\.\w/);
    expect(korean.steps.filter((step) => /[가-힣]/.test(step))).toHaveLength(english.steps.length);
    const { eyebrow, title, text } = english.headline;
    return {
      ...english,
      said: [
        eyebrow,
        title,
        ...(text ? [text] : []),
        ...english.steps.map((step, at) => `${at + 1}. ${step}${english.times[at] ? ` (${english.times[at]})` : ''}`),
      ].join('\n'),
    };
  };
  return { ...cluster, play };
}

describe('each kind of action has its steps and its result', () => {
  const cases: Readonly<Record<string, readonly Move[]>> = {
    'scaling up': ['scale deployment shop --replicas=4', 5],
    'scaling down in the terminal': [typed('k -n default scale deploy/shop --replicas 2'), 15],
    'deleting a pod': [`delete pod ${POD}`, 15],
    'deleting a pod without a controller': ['run web --image=nginx:1.27', 5, 'delete pod web', 15],
    'a manifest with a Service and a Deployment': [apply(service, workload('Deployment', 'web', 2)), 10],
    'a StatefulSet': [apply(workload('StatefulSet', 'db', 2)), 10],
    'a Job': ['create job once --image=busybox -- sleep 3', 10],
    'a new Service': ['expose deployment shop --name=web --port=80', 3],
    'a good release': ['set image deployment/shop shop=nginx:1.28', 40],
    'a bad release': ['set image deployment/shop shop=nginx:oops', 20],
    'a rollback': ['set image deployment/shop shop=nginx:oops', 20, 'rollout undo deployment/shop', 15],
    'a rollback of pods that have no node': [
      'set resources deployment/shop --requests=cpu=500 --limits=cpu=500',
      20,
      'rollout undo deployment/shop',
      15,
    ],
    'adding a node': [fault('add-node', 'node-4'), 10],
    'draining a node': ['drain node-2 --ignore-daemonsets', 15],
    'removing a node': [
      'drain node-2 --ignore-daemonsets',
      'delete node node-2',
      fault('delete-machine', 'node-2'),
      15,
    ],
    'powering a node off': [fault('power-off', 'node-2'), 370],
    'powering a zone off': [fault('power-off', ['node-2', 'node-3']), 70],
    'powering a node on': [fault('power-off', 'node-2'), 70, fault('power-on', 'node-2'), 20],
    'stopping a kubelet over ssh': [typed('ssh node-2 sudo systemctl stop kubelet'), 70],
    'stopping etcd': [fault('stop', 'etcd'), 20],
    'restarting the scheduler': [fault('restart', 'kube-scheduler'), 20],
    'a load that the pods handle': [load(100), 1, load(280), 10],
    'an overload that scaling cures': [load(580), 15, 'scale deployment shop --replicas=7', 40],
    'an autoscaler': [load(580), 10, 'autoscale deployment shop --min=3 --max=10 --cpu-percent=70', 200],
  };
  test.each(Object.entries(cases))('%s', async (_, moves) => {
    const { said, steps, times, headline, footer } = await (await open()).play(...moves);
    expect(steps.length).toBeGreaterThanOrEqual(3);
    expect(steps.length).toBeLessThanOrEqual(7);
    // A time in the headline is that of a step.
    const [, seconds] = /([\d.]+) seconds?/.exec(headline.title) ?? [];
    if (seconds) expect(times).toContain(`${seconds} s`);
    expect(`${said}\n[${footer.primary?.label ?? ''}] ${footer.quiet?.label ?? ''}`).toMatchSnapshot();
  });

  test('anything else gets a plain account', async () => {
    const { play } = await open();
    expect((await play('create configmap greeting', 1)).said).toMatch(
      /^You created ConfigMap greeting\nThe change was stored\.\n1\. kubectl sends the change/,
    );
    expect((await play(fault('slow', 'node-1'), 1)).headline.title).toBe('Added latency to a network link of node-1.');
  });
});

describe('a step that cannot happen', () => {
  test('waits for the scheduler, and continues after the repair', async () => {
    const { play } = await open();
    const stopped = await play(fault('stop', 'kube-scheduler'), 'scale deployment shop --replicas=4', 30);
    expect(stopped.steps.slice(2)).toEqual([
      'ReplicaSet controller creates shop-rn8wm',
      'Nothing picks a node for shop-rn8wm until a scheduler is active',
    ]);
    const repaired = await play(fault('start', 'kube-scheduler'), 25);
    expect(repaired.headline).toMatchObject({
      eyebrow: 'You scaled shop to 4',
      title: 'The new pod was serving after 46 seconds.',
    });
    expect([repaired.steps[3], repaired.times[3]]).toEqual(['Scheduler picks node-2', '45 s']);
  });

  test.each<[string, Move[], RegExp]>([
    [
      'the controller manager',
      [fault('stop', 'kube-controller-manager'), `delete pod ${POD}`, 3],
      /^No controller adds or deletes pods until a controller manager is active$/,
    ],
    ['room', ['scale deployment shop --replicas=20', 10], /^Nothing picks a node for 4 pods.*a node fits$/],
    [
      'a dead node',
      [fault('power-off', 'node-2'), 60, `delete pod ${POD} --wait=false`, 10],
      /^Nothing confirms the end of shop-rkxfb/,
    ],
    [
      'a budget',
      [
        'create pdb shop --selector=app=shop --min-available=3',
        3,
        { type: 'terminal', terminal: 'page', input: 'kubectl drain node-2 --ignore-daemonsets &\n' },
        8,
      ],
      /^API server refuses to evict shop-rkxfb$/,
    ],
  ])('waits for %s', async (_, moves, last) => {
    expect((await (await open(quietShop)).play(...moves)).steps.at(-1)).toMatch(last);
  });
});

describe('a record', () => {
  test('is made only by a command that changes something', async () => {
    const { play, store } = await open();
    const { said } = await play('scale deployment shop --replicas=4', 5);
    const idle = [
      '-n default get pods',
      'scale deployment shop --replicas=4',
      'delete pod nothing',
      'run x --image=x --dry-run=server',
    ];
    expect((await play(...idle, typed('ls'), fault('power-on', 'node-1'), load(12), 5)).said).toBe(said);
    expect(actionsOf(store.world)).toHaveLength(1);
  });

  test('keeps its result when its pods are deleted later', async () => {
    const { play, store } = await open();
    const { said, status } = await play(fault('power-off', 'node-2'), 400);
    const later = await play('delete pods -l app=shop --wait=false', 60);
    expect(later.status.earlier).toEqual([status.action]);
    const { headline } = await statusOf(store, 'en', { action: status.action!.id });
    expect(said).toContain(`${headline.title}\n${headline.text}`);
  });

  test('has copies of the messages of its steps', async () => {
    const { status } = await (await open(quietShop)).play('scale deployment shop --replicas=4', 5);
    const created = status.action!.steps.find(({ kind }) => kind === 'created')!;
    expect(created.messages.map(({ method, to }) => `${method} → ${to.split('/')[1]}`)).toEqual([
      'etcd watch → kube-apiserver',
      'MODIFIED replicasets → kube-controller-manager',
      'create pods → kube-apiserver',
      'etcd Txn → etcd',
    ]);
  });

  test('is the same live, rewound and reloaded, and never changes once it is closed', async () => {
    const { play, store, until } = await open();
    const moves = [
      fault('power-off', 'node-2'),
      'scale deployment shop --replicas=5',
      load(500),
      'set image deployment/shop shop=nginx:1.28',
      fault('power-on', 'node-2'),
    ];
    const live = new Map<number, unknown>();
    for (const move of moves.flatMap((one) => [one, 0.004, 0.5, 7, 25])) {
      await play(move);
      // More can happen in the last instant, if a command follows.
      if (typeof move === 'number' && move !== 25) live.set(store.playback.getState().nowUs, actionsOf(store.world));
    }
    const closed = new Set<string>();
    for (const { table, key, after } of store.world.between(0, Infinity)) {
      if (table !== 'actions') continue;
      expect(closed).not.toContain(key);
      if ('closedUs' in after!) closed.add(key);
    }
    expect(closed.size).toBeGreaterThan(2);
    const expectSame = (): void => {
      for (const [atUs, records] of live) {
        store.seek(atUs);
        expect(actionsOf(store.world)).toEqual(records);
      }
    };
    expectSame();
    store.toPresent();
    const { nowUs } = store.playback.getState();
    const first = actionsOf(store.world)[0];
    store.start({ ...store.session.file, playheadUs: nowUs });
    await until(
      () => store.playback.getState().nowUs >= nowUs && ![undefined, first].includes(actionsOf(store.world)[0]),
    );
    expectSame();
  });
});

describe('several things at once', () => {
  test('a scale-up during a node failure has its own pod, and hides nothing', async () => {
    const { play } = await open(quietShop);
    const scaled = await play(fault('power-off', 'node-2'), 70, 'scale deployment shop --replicas=4', 5);
    expect(scaled.steps).toContain('ReplicaSet controller creates shop-rn8wm');
    expect(scaled.status.open).toMatchObject([{ kind: 'node-failure', wait: { kind: 'evict' } }]);
    const ended = await play(300);
    expect(ended.headline.eyebrow).toBe('You powered off node-2');
    expect(ended.steps).toContain('ReplicaSet controller creates shop-tc2q7');
    expect(ended.status.earlier).toMatchObject([{ kind: 'scale', result: { newPods: 1 } }]);
  });

  test('an overload during a node failure is named, with its cure', async () => {
    const { play } = await open();
    const { headline, status, footer } = await play(
      load(580),
      'scale deployment shop --replicas=6',
      30,
      fault('power-off', 'node-2'),
      80,
    );
    expect(headline.title).toBe("node-2 is NotReady, but its pods aren't replaced yet.");
    expect(status.load).toMatchObject({ isStrained: true, title: "Four pods can't keep up." });
    expect(footer).toMatchObject({ primary: { label: 'Add an autoscaler' }, sign: { count: 1, isUrgent: true } });
  });

  test('pods that two actions could explain belong to neither', async () => {
    const { play, store } = await open(quietShop);
    await play(
      fault('stop', 'kube-controller-manager'),
      `delete pod ${POD}`,
      'delete pod shop-66d4c6d7b5-twj92',
      fault('start', 'kube-controller-manager'),
      40,
    );
    const deletions = actionsOf(store.world).filter(({ kind }) => kind === 'delete-pod');
    expect(deletions).toMatchObject([{ isShared: true, result: { outcome: 'done' } }, { isShared: true }]);
    expect(deletions.flatMap(({ steps }) => steps.map(({ kind }) => kind))).not.toContain('created');
  });

  test('quick clicks on a replica button each have their own pod, and the last one keeps the lead', async () => {
    const { play } = await open();
    const { headline, status } = await play(
      'scale deployment shop --replicas=4',
      'scale deployment shop --replicas=5',
      5,
    );
    expect(headline.eyebrow).toBe('You scaled shop again, to 5');
    expect([status.action, ...status.earlier]).toMatchObject([{ result: { newPods: 1 } }, { result: { newPods: 1 } }]);
    const reversed = await play('scale deployment shop --replicas=6', 'scale deployment shop --replicas=3', 15);
    expect(reversed.status.earlier[0]).toMatchObject({ params: { to: 6 }, result: { outcome: 'superseded' } });
  });

  test('scaling during a stuck rollout has its own steps', async () => {
    const { play } = await open(quietShop);
    const { steps } = await play(
      'set image deployment/shop shop=nginx:oops',
      10,
      'scale deployment shop --replicas=1',
      15,
    );
    expect(steps.join(' ')).toMatch(/Deployment controller scales .* down.*ReplicaSet controller deletes/);
  });

  test('a drain is done when its node is empty, even if a replacement comes back to it', async () => {
    const { play } = await open(quietShop);
    await play('cordon node-1 node-3', 1, 'drain node-2 --ignore-daemonsets', 30);
    expect((await play('uncordon node-2', 15)).headline.title).toBe('node-2 was drained.');
  });

  test("a deleted workload isn't gone while a silent node has one of its pods", async () => {
    const { play } = await open(quietShop);
    const { status } = await play(fault('stop', 'node-1/kubelet'), 'delete deployment cart', 10);
    expect(status.action).toMatchObject({ kind: 'delete', wait: { kind: 'stop', obstacle: 'node', count: 1 } });
  });

  test("an autoscaler's later decision stays beside the result that it overrides", async () => {
    const { play } = await open();
    await play('autoscale deployment shop --min=3 --max=6 --cpu-percent=70', 60);
    const { facts } = await play('scale deployment shop --replicas=2', 60);
    expect(facts.news).toMatchObject({ method: 'horizontalpodautoscaler.rescaled', params: { from: 2, to: 3 } });
  });
});

test('a container that keeps exiting stays the obstacle between its restarts', async () => {
  const { play, store } = await open(quietShop);
  await play('run once --image=busybox', 20);
  for (let seconds = 0; seconds < 60; seconds += 3) {
    await play(3);
    expect(actionsOf(store.world)[0]!.wait?.obstacle).toBe('crash');
  }
});

test('Korean names one kubelet as one', async () => {
  const { play, store } = await open(quietShop);
  await play('scale deployment shop --replicas=4', 5);
  expect((await statusOf(store, 'ko')).steps[4]).toBe('kubelet이 새 파드 시작');
});

test('a frozen component that its kubelet restarts counts as repaired, and not as replaced by a standby', async () => {
  const { store, run, wait, close } = await startCluster(minikubeCluster);
  onTestFinished(close);
  await wait(60);
  await run({ type: 'fault', fault: 'freeze', target: 'minikube/kube-apiserver' });
  await wait(330);
  expect((await statusOf(store)).headline.title).toMatch(/^kube-apiserver \(minikube\) was down for/);
});

test("a failing Job's retries are its own steps", async () => {
  const { status, steps } = await (await open(quietShop)).play('create job bad --image=busybox -- false', 700);
  expect(status).toMatchObject({ title: expect.stringMatching(/^The Job failed/), action: { isShared: false } });
  expect(steps[1]).toBe('Job controller creates 7 pods');
});

test('without the controller manager, requests to a deleted pod are blamed on it', async () => {
  const { headline } = await (await open()).play(fault('stop', 'kube-controller-manager'), `delete pod ${POD}`, 20);
  expect(headline.text).toContain('stays an endpoint until the control plane works again');
});

test('failing requests are shown with the action that came last, not with a rollout that goes on', async () => {
  const { play } = await open();
  const { status } = await play('set image deployment/shop shop=nginx:1.28', 'scale deployment cart --replicas=0', 8);
  expect(status).toMatchObject({ topic: 'problem', action: { kind: 'scale' }, open: [{ kind: 'rollout' }] });
});

test('a zone with a control plane node fails like its worker nodes', async () => {
  const { store, run, wait, kubectl, close } = await startCluster(workers({ count: 3, replicas: 3 }));
  onTestFinished(close);
  await kubectl('create deployment web --image=nginx:1.27 --replicas=3');
  await wait(30);
  await run({ type: 'fault', fault: 'power-off', target: ['node-3', 'control-plane-3'] });
  await wait(400);
  expect((await statusOf(store)).steps.join(' ')).toMatch(/marks node-3 NotReady.*evicts.*creates web-/);
});

test('a rollout of several pods at once follows one new pod, and says why requests failed', async () => {
  const { play } = await open();
  const { said, status } = await play(
    'scale deployment shop --replicas=8',
    load(100),
    20,
    'set image deployment/shop shop=nginx:1.28',
    60,
  );
  const ofNewPods = status.action!.steps.filter(({ kind }) => /^(created|scheduled|started|ready|listed)$/.test(kind));
  expect(ofNewPods.map(({ objects, count }) => [objects[0], count])).toEqual(
    Array(5).fill([ofNewPods[0]!.objects[0], 8]),
  );
  expect(new Set(said.match(/shop-\w{5}/g)).size).toBe(2);
  expect(said).toContain('preStop');
});

test("a reconnected node's kubelet is named as the one that removes its evicted pod", async () => {
  const { play } = await open(quietShop);
  const { said } = await play(fault('cut', 'node-2'), 380, fault('heal', 'node-2'), 90);
  expect(said).toMatch(/kubelet (stops|removes) shop-rkxfb/);
});

test('the time of a recovery stays the same while the autoscaler goes on', async () => {
  const { play } = await open();
  await play(
    'scale deployment shop --replicas=4',
    15,
    load(640),
    10,
    'autoscale deployment shop --min=4 --max=10 --cpu-percent=50',
  );
  const times = new Set<number>();
  for (let second = 0; second < 90; second += 3)
    for (const { kind, atUs } of (await play(3)).facts.actions.at(-1)!.steps) if (kind === 'caught-up') times.add(atUs);
  expect(times.size).toBe(1);
});

test('two failures have one total, and the wait names the Service that has no pod left', async () => {
  const { play, store } = await open();
  const { said, footer } = await play(fault('power-off', 'node-1'), 5, fault('stop', 'node-3/kubelet'), 100);
  expect(said).toContain('cart has no Ready pod');
  expect(footer).toMatchObject({ quiet: { label: 'Repair all' }, sign: { count: 1, isUrgent: true } });
  const { headline, status } = await play(330);
  const total = store.tallies.between(0, Infinity).reduce((sum, { failed }) => sum + failed, 0);
  expect(headline.title).toBe(`${total.toLocaleString('en')} requests failed in all.`);
  const first = await statusOf(store, 'en', { action: status.earlier[0]!.id });
  expect(first.headline.title).toBe('Requests failed during this and another problem.');
});
