import { describe, expect, test } from 'vitest';
import type { DrillCause, Failure, FailureOutcome } from './types.ts';
import { freshSession, type SessionFile, shop, type Topology, workers } from '../../../protocol/index.ts';
import { HeadlessCluster } from '../../../session/index.ts';
import '../../../session/preload.ts';
import { attempt, startTrial } from './attempt.ts';
import { applyFix, planDrill, tryFailure } from './answer.ts';

const ZONE = 'topology.kubernetes.io/zone';
const node = (target: string): Failure => ({ kind: 'node', target });
const zone = (target: string): Failure => ({ kind: 'zone', target });
const drain = (target: string): Failure => ({ kind: 'drain', target });

const object = (apiVersion: string, kind: string, name: string, spec: object) => ({
  apiVersion,
  kind,
  metadata: { name, labels: { app: name } },
  spec,
});
const service = (name: string, more: object = {}) =>
  object('v1', 'Service', name, { selector: { app: name }, ports: [{ port: 80 }], ...more });
const budget = (name: string, spec: object) =>
  object('policy/v1', 'PodDisruptionBudget', name, { selector: { matchLabels: { app: name } }, ...spec });
const containers = (more: object = {}) => [{ name: 'main', image: 'nginx:1.27', ...more }];
const cpu = (amount: string) => ({ containers: containers({ resources: { requests: { cpu: amount } } }) });

/** A workload and its Service. Pods leave a dead node after 10 s, which keeps the runs short. */
function app(name: string, replicas: number, pod: object = {}, kind = 'Deployment', more: object = {}) {
  const tolerations = [
    { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 },
  ];
  const template = { metadata: { labels: { app: name } }, spec: { containers: containers(), tolerations, ...pod } };
  const spec = { replicas, selector: { matchLabels: { app: name } }, template, ...more };
  return [object('apps/v1', kind, name, spec), service(name)];
}

const cluster = (count: number, zones?: string[]): Topology =>
  workers({ count, cpu: '2', storage: true, controlPlaneNode: false, ...(zones && { zones }) });

/** The playhead is at the command, so the drill has to wait for the pods. */
function sessionWith(items: readonly object[], topology = cluster(3)): SessionFile {
  const session = freshSession('drill', topology);
  const manifest = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  return { ...session, commands: [{ atUs: session.playheadUs, command: { type: 'apply', manifest } }] };
}

const nodeOf = (session: SessionFile, name: string): string =>
  startTrial(session)
    .cluster.pods()
    .find(({ metadata }) => metadata.labels?.app === name)!.spec!.nodeName!;

const causesOf = ({ findings }: FailureOutcome): DrillCause[] => findings.map(({ cause }) => cause);

function fixed(session: SessionFile, { findings }: FailureOutcome, cause: DrillCause): SessionFile {
  const reply = applyFix(session, findings.find((finding) => finding.cause === cause)!.candidate!.commands);
  expect(reply.errors).toBeUndefined();
  return reply.session;
}

/** The fewest endpoints that any failure of that kind leaves. */
const leastOf = (session: SessionFile, kind: Failure['kind'], name: string): number =>
  Math.min(
    ...planDrill(session)
      .failures.filter((failure) => failure.kind === kind)
      .map((failure) => tryFailure(session, failure).services[`default/${name}`]!.least),
  );

describe('the plan', () => {
  test('has each worker node, each zone and each drain, and the Services with a selector', () => {
    const { failures, services, notReady } = planDrill(shop);
    expect(failures.map(({ kind }) => kind).join(' ')).toBe('node node node zone zone zone drain drain drain');
    expect(services).toMatchObject({ 'default/shop': 3 });
    expect(services).not.toHaveProperty('default/kubernetes');
    expect(notReady).toEqual([]);
  });

  test('ignores commands after the playhead, and leaves out nodes without power', () => {
    const session = freshSession('drill', cluster(3));
    const powerOff = (atUs: number, target: string) =>
      ({ atUs, command: { type: 'fault', fault: 'power-off', target } }) as const;
    const commands = [powerOff(session.playheadUs, 'node-1'), powerOff(session.playheadUs + 1, 'node-2')];
    const { failures } = planDrill({ ...session, commands });
    expect(failures.filter(({ kind }) => kind === 'node')).toEqual([node('node-2'), node('node-3')]);
    expect(() => tryFailure({ ...session, commands }, node('node-1'))).toThrow('no running worker node');
  });

  test("lists pods that were never Ready, and doesn't blame a failure for them", () => {
    const session = sessionWith(app('typo', 1, { containers: containers({ image: 'ngnix:1.27' }) }));
    expect(planDrill(session).notReady).toMatchObject([{ workload: 'default/Deployment/typo', state: 'starting' }]);
    const outcome = tryFailure(session, node(nodeOf(session, 'typo')));
    expect(outcome).toMatchObject({ pending: [], findings: [] });
    expect(outcome.services['default/typo']).toMatchObject({ before: 0, secondsWithout: 0 });
  });
});

describe('a failure', () => {
  test('is the run that the page replays', () => {
    const start = startTrial(shop);
    const { runs, atUs, services } = tryFailure(shop, drain('node-1'));
    const session = { ...shop, commands: [...shop.commands, ...runs[0]!], playheadUs: atUs };
    const observed = new HeadlessCluster(session, { observe: true });
    attempt(start, { kind: 'drain', nodes: ['node-1'], commands: runs[0]! });
    expect(start.cluster.hash()).toEqual(observed.hash());
    expect(services['default/shop']).toMatchObject({ before: 3, least: 2, after: 3, secondsWithout: 0 });
  });

  test('counts the outage from the loss of power until the replacement is Ready, whatever the toleration', () => {
    const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 600 }];
    const ports = [80, 81].map((port) => ({ name: `p${port}`, port }));
    const session = sessionWith([app('web', 1, { tolerations })[0]!, service('web', { ports })]);
    const outcome = tryFailure(session, node(nodeOf(session, 'web')));
    const { secondsWithout, atUs, ...counts } = outcome.services['default/web']!;
    expect(counts).toEqual({ before: 1, least: 0, after: 1, run: 0 });
    expect(secondsWithout).toBeGreaterThan(640);
    expect(secondsWithout).toBeLessThan(670);
    expect((atUs - outcome.startUs) / 1e6).toBeGreaterThan(40);
    expect((atUs - outcome.startUs) / 1e6).toBeLessThan(60);
    expect(outcome.capped).toBeUndefined();
  });

  test('stops at the cap, and reports an outage that the EndpointSlices hide', () => {
    const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 6_000 }];
    const items = [app('web', 1, { tolerations })[0]!, service('web', { publishNotReadyAddresses: true })];
    const session = sessionWith(items, cluster(2));
    expect(tryFailure(session, node(nodeOf(session, 'web')))).toMatchObject({
      capped: true,
      services: { 'default/web': { least: 0, after: 0, secondsWithout: 1_200 } },
      pending: [{ state: 'not-evicted', reason: 'toleration', count: 1 }],
    });
  });

  test("settles although a pod's probe keeps failing without its backend", () => {
    const on = (name: string) => ({ nodeSelector: { 'kubernetes.io/hostname': name } });
    const readinessProbe = {
      exec: { command: ['sh', '-c', 'curl -sf -m 1 http://$DB_SERVICE_HOST'] },
      timeoutSeconds: 3,
    };
    const web = app('web', 1, { ...on('node-2'), containers: containers({ readinessProbe }) });
    const session = sessionWith([...app('db', 1, on('node-1')), ...web], cluster(2));
    const { services, capped, findings } = tryFailure(session, drain('node-1'));
    expect(services['default/web']).toMatchObject({ before: 1, after: 0 });
    expect(capped).toBeUndefined();
    expect(findings.map(({ object }) => object)).toEqual(['default/Deployment/db']);
  });

  test('shows no eviction as the worst case when most of a zone fails', () => {
    const topology = cluster(6, ['zone-a']);
    const nodes = topology.nodes.map((one, index) => (index === 5 ? { ...one, zone: 'zone-b' } : one));
    const controlPlane = { ...topology.controlPlane, node: true };
    const session = sessionWith(app('web', 6), { ...topology, controlPlane, nodes });
    // This node misses its heartbeats first, so it's tainted before the others are NotReady.
    const stop = { atUs: 45_000_000, command: { type: 'fault', fault: 'stop', target: 'node-4/kubelet' } } as const;
    const late = { ...session, commands: [...session.commands, stop], playheadUs: 60_000_000 };
    expect(tryFailure(late, zone('zone-a')).services['default/web']).toMatchObject({ after: 2, afterRange: [2, 3] });
  });

  test("gives kubectl's reason if a pod has two budgets", () => {
    const budgets = ['one', 'two'].map((name) => ({ ...budget('web', { maxUnavailable: 1 }), metadata: { name } }));
    const { blocked } = tryFailure(sessionWith([...app('web', 3), ...budgets]), drain('node-1'));
    expect(blocked?.error).toContain('more than one PodDisruptionBudget');
  });

  test('says that Kubernetes pauses evictions when every node is down', () => {
    const outcome = tryFailure(sessionWith(app('web', 2), cluster(2, ['zone-a'])), zone('zone-a'));
    expect(outcome.pending).toMatchObject([{ state: 'not-evicted', reason: 'evictions-paused', count: 2 }]);
    expect(outcome.capped).toBeUndefined();
  });

  test("reports a replacement that waits for its volume, but not a dead node's DaemonSet pod", () => {
    const claim = object('v1', 'PersistentVolumeClaim', 'data', {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    });
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    const pod = { volumes, containers: containers({ volumeMounts: [{ name: 'data', mountPath: '/data' }] }) };
    const agent = app('agent', 1, {}, 'DaemonSet', { replicas: undefined });
    const session = sessionWith([claim, ...app('web', 1, pod), ...agent], cluster(2, ['zone-a']));
    const { pending, findings } = tryFailure(session, node(nodeOf(session, 'web')));
    expect(pending).toMatchObject([{ workload: 'default/Deployment/web', state: 'starting' }]);
    expect(pending[0]!.message).toContain('Multi-Attach');
    // A second replica couldn't mount the volume.
    expect(findings).toMatchObject([{ cause: 'one-replica', obstacle: { kind: 'single-writer', detail: 'data' } }]);
    expect(findings[0]!.candidate).toBeUndefined();
  });
});

describe('a workload is degraded', () => {
  test('below a budget that it shares with another, until its pods are replaced', () => {
    const on = { nodeSelector: { 'kubernetes.io/hostname': 'node-2' } };
    const shared = budget('all', { minAvailable: 3, selector: {} });
    const { workloads } = tryFailure(
      sessionWith([...app('web', 2), ...app('api', 1, on), shared], cluster(2)),
      node('node-1'),
    );
    const harm = { verdict: 'degraded', isLasting: false, floor: { rule: 'budget', pods: 3 } };
    expect(workloads['default/Deployment/web']).toMatchObject({ before: 2, least: 1, after: 2, harm });
    expect(workloads['default/Deployment/api']).toEqual({ before: 1, least: 1, after: 1 });
  });

  test('without a majority only if it is a StatefulSet', () => {
    const items = [...app('web', 2), ...app('pair', 2, {}, 'StatefulSet', { serviceName: 'pair' })];
    const outcome = tryFailure(sessionWith(items, cluster(2)), node('node-1'));
    expect(outcome.workloads['default/Deployment/web']).toEqual({ before: 2, least: 1, after: 2 });
    expect(outcome.workloads['default/StatefulSet/pair']!.harm).toMatchObject({ floor: { rule: 'majority', pods: 2 } });
    expect(causesOf(outcome)).toEqual(['two-members']);
  });
});

test('a drain reports the range of the orders in which two pods can take the last room', () => {
  const on = (name: string) => ({ nodeSelector: { 'kubernetes.io/hostname': name } });
  const preference = { matchFields: [{ key: 'metadata.name', operator: 'In', values: ['node-1'] }] };
  const affinity = { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, preference }] } };
  const rivals = ['a', 'b'].flatMap((name) => app(name, 1, { ...cpu('900m'), affinity }));
  const session = sessionWith([...app('filler', 1, { ...cpu('1'), ...on('node-2') }), ...rivals], cluster(2));
  const { services, runs, orders, pending } = tryFailure(session, drain('node-1'));
  expect([orders, runs.length]).toEqual([2, 2]);
  expect(pending).toMatchObject([{ countRange: [0, 1] }, { countRange: [0, 1] }]);
  for (const name of ['default/a', 'default/b']) {
    const { after, afterRange, run, atUs } = services[name]!;
    expect([after, afterRange]).toEqual([0, [0, 1]]);
    const opened = { ...session, commands: [...session.commands, ...runs[run]!], playheadUs: atUs };
    expect(planDrill(opened).services[name]).toBe(0);
  }
});

describe('a candidate', () => {
  test('for one replica adds a second one, also to the HPA, and has no environment values', () => {
    const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
    const session = sessionWith([
      ...app('web', 1, { containers: containers({ env: [{ name: 'TOKEN', value: 'hunter2' }] }) }),
      object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', { scaleTargetRef, maxReplicas: 1 }),
    ]);
    const outcome = tryFailure(session, node(nodeOf(session, 'web')));
    expect(causesOf(outcome)).toEqual(['one-replica']);
    expect(outcome.findings[0]!.candidate!.after).not.toContain(' replicas:');
    expect(JSON.stringify(outcome)).not.toContain('hunter2');
    expect(leastOf(fixed(session, outcome, 'one-replica'), 'zone', 'web')).toBe(1);
  });

  test('for replicas on one node spreads them', () => {
    const pod = { nodeSelector: { 'kubernetes.io/hostname': 'node-1' } };
    const session = sessionWith(app('web', 2, pod), cluster(2, ['zone-a']));
    const outcome = tryFailure(session, node('node-1'));
    expect(causesOf(outcome)).toEqual(['one-node']);
    expect(leastOf(fixed(session, outcome, 'one-node'), 'node', 'web')).toBe(1);
  });

  test('for replicas in one zone removes only the rule that keeps them there', () => {
    const matchExpressions = [
      { key: ZONE, operator: 'In', values: ['zone-a'] },
      { key: 'kubernetes.io/os', operator: 'In', values: ['linux'] },
    ];
    const nodeAffinity = {
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] },
    };
    const session = sessionWith(app('web', 2, { affinity: { nodeAffinity } }), cluster(4, ['zone-a', 'zone-b']));
    const outcome = tryFailure(session, zone('zone-a'));
    expect(outcome.services['default/web']).toMatchObject({ least: 0, after: 0 });
    expect(causesOf(outcome)).toEqual(['one-zone']);
    expect(outcome.findings[0]!.candidate!.after).toContain('kubernetes.io/os');
    const after = tryFailure(fixed(session, outcome, 'one-zone'), zone('zone-a'));
    expect(after.services['default/web']).toMatchObject({ least: 1, after: 2 });
  });

  test('for missing capacity adds a node', () => {
    const session = sessionWith(app('web', 3, cpu('1500m')));
    const outcome = tryFailure(session, node('node-1'));
    expect(outcome.pending).toMatchObject([{ count: 1, state: 'unschedulable' }]);
    expect(causesOf(outcome)).toEqual(['no-capacity']);
    expect(outcome.runs).toHaveLength(1);
    expect(tryFailure(fixed(session, outcome, 'no-capacity'), node('node-1')).pending).toEqual([]);
  });

  test('isn\'t offered if "Insufficient cpu" hides an anti-affinity rule', () => {
    const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } } };
    const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
    const { pending, findings } = tryFailure(sessionWith(app('web', 3, { ...cpu('1500m'), affinity })), node('node-1'));
    expect(pending[0]!.message).toContain('Insufficient cpu');
    expect(findings).toEqual([]);
  });

  test('adds no replica or node for a pod that needs the only GPU', () => {
    const topology = cluster(2);
    const nodes = [{ ...topology.nodes[0]!, extended: { 'nvidia.com/gpu': 1 } }, topology.nodes[1]!];
    const pod = { containers: containers({ resources: { limits: { 'nvidia.com/gpu': '1' } } }) };
    const session = sessionWith([...app('web', 1, pod), budget('web', { minAvailable: 1 })], { ...topology, nodes });
    const findings = [node('node-1'), drain('node-1')].flatMap((failure) => tryFailure(session, failure).findings);
    expect(findings.map(({ cause, candidate }) => [cause, candidate?.after.split('\n')[0]])).toEqual([
      ['one-replica', undefined],
      ['budget', 'kind: PodDisruptionBudget'],
    ]);
  });

  test('adds replicas to a StatefulSet of one with its own disk', () => {
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    const more = { serviceName: 'db', volumeClaimTemplates: [{ metadata: { name: 'data' }, spec }] };
    const session = sessionWith(app('db', 1, {}, 'StatefulSet', more));
    const failure = node(nodeOf(session, 'db'));
    const outcome = tryFailure(session, failure);
    expect(outcome.pending).toMatchObject([{ workload: 'default/StatefulSet/db', state: 'terminating' }]);
    expect(causesOf(outcome)).toEqual(['one-replica']);
    expect(causesOf(tryFailure(session, drain(failure.target)))).toEqual(['one-replica', 'zonal-volume']);
    expect(outcome.findings).toMatchObject([{ candidate: { kind: 'replicas' }, obstacle: { kind: 'own-disks' } }]);
  });

  test.each([
    ['allows one eviction', app('web', 3), { minAvailable: '100%' }, 2],
    [
      'adds a replica and lets it leave the zone',
      app('web', 1, { nodeSelector: { [ZONE]: 'zone-a' } }),
      { minAvailable: 1 },
      1,
    ],
  ])('for a budget that allows nothing %s', (_, items, spec, least) => {
    const session = sessionWith([...items, budget('web', spec)]);
    const failure = drain(nodeOf(session, 'web'));
    const outcome = tryFailure(session, failure);
    expect(outcome.blocked).toEqual({ pods: [expect.stringMatching(/^default\/web-/)], budgets: ['default/web'] });
    expect(outcome.findings).toMatchObject([{ object: 'default/PodDisruptionBudget/web', services: ['default/web'] }]);
    const changed = fixed(session, outcome, 'budget');
    const after = tryFailure(changed, drain(nodeOf(changed, 'web')));
    expect(after.blocked).toBeUndefined();
    expect(after.services['default/web']).toMatchObject({ least, after: least + 1 });
  });

  test('for a pod without a controller replaces it with a Deployment', () => {
    const session = sessionWith([object('v1', 'Pod', 'web', { containers: containers() }), service('web')]);
    const outcome = tryFailure(session, drain(nodeOf(session, 'web')));
    expect(outcome.services['default/web']).toMatchObject({ least: 0, after: 0 });
    expect(leastOf(fixed(session, outcome, 'no-controller'), 'drain', 'web')).toBe(1);
  });

  test('reports a command that fails', () => {
    const { errors } = applyFix(sessionWith([]), [{ type: 'kubectl', line: 'scale deployment gone --replicas=2' }]);
    expect(errors).toEqual([expect.stringMatching(/not found|no objects/)]);
  });
});
