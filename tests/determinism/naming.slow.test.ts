import { describe, expect, it } from 'vitest';
import { type Naming, type SimulationCommand, workers } from '../../src/protocol/index.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { nginxDeployment, nginxService } from '../harness/manifests.ts';

const SECOND = 1_000_000;
type Log = readonly (readonly [atUs: number, command: SimulationCommand])[];
const apply = (manifest: string): SimulationCommand => ({ type: 'apply', manifest });

const database = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 2
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: db, image: "nginx:1.27"}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`;

/** Commands that cause names to be generated: a rollout, a NodePort Service, volumes and a node failure. */
const lesson: Log = [
  [35 * SECOND, apply(nginxDeployment(5))],
  [36 * SECOND, apply(nginxService.replace('ports:', 'type: NodePort\n  ports:'))],
  [37 * SECOND, apply(database)],
  [60 * SECOND, { type: 'kubectl', line: 'delete pod db-0' }],
  [70 * SECOND, { type: 'fault', fault: 'power-off', target: 'node-2' }],
  [460 * SECOND, { type: 'kubectl', line: 'rollout restart deployment nginx-deployment' }],
];

/** Omits the node failure, because the number of pods that it affects depends on where they were scheduled. */
const calm = lesson.filter(([, { type }]) => type !== 'fault');

const resources = ['nodes', 'pods', 'replicasets', 'services', 'persistentvolumeclaims', 'persistentvolumes'];

/**
 * Returns every object of these resources that ever existed, except those named `more`, with its UID, node, addresses,
 * ports and container IDs.
 */
function named(
  seed: string,
  more: Log,
  { log = lesson, naming, earlier }: { log?: Log; naming?: Naming; earlier?: (cluster: Cluster) => void } = {},
) {
  const cluster = Cluster.create({ seed, naming, topology: { ...workers({ count: 4 }), storage: true } });
  const seen: Record<string, object> = {};
  const look = (): void => {
    for (const resource of resources)
      for (const { metadata, spec, status } of cluster.objects(resource)) {
        if (metadata.name === 'more') continue;
        const ids = (status?.containerStatuses ?? []).map((one: { containerID?: string }) => one.containerID);
        const ports = (spec?.ports ?? []).map((one: { nodePort?: number }) => one.nodePort);
        const { clusterIP, podCIDR, nodeName } = spec ?? {};
        seen[`${resource}/${metadata.name} ${metadata.uid}`] = {
          ...{ clusterIP, ports, podCIDR, nodeName, ids },
          ip: status?.podIP,
        };
      }
  };
  cluster.runUntil(31 * SECOND);
  earlier?.(cluster);
  for (const [atUs, command] of [...more, ...log]) {
    cluster.runUntil(atUs);
    look();
    cluster.execute(command);
  }
  cluster.runUntil(500 * SECOND);
  look();
  return seen;
}

const one = (command: SimulationCommand): Log => [[32 * SECOND, command]];
const configMap = one(apply('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: more}\n'));

describe('names and addresses', () => {
  for (const seed of ['one', 'two', 'three']) {
    it(`stay what they were after something unrelated, seed ${seed}`, () => {
      const before = named(seed, []);
      expect(Object.keys(before).length).toBeGreaterThan(25);
      expect(named(seed, configMap)).toEqual(before);
      expect(named(seed, one({ type: 'kubectl', line: 'get pods -A' }))).toEqual(before);
    });

    it(`stay what they were when the simulation draws once more, seed ${seed}`, () => {
      const earlier = ({ engine: { random } }: Cluster): void => {
        random.stream('kube-apiserver/stations').uint32();
        random.stream('kube-scheduler/cycle').uint32();
        for (let node = 1; node <= 4; node++) random.stream(`node-${node}/containerd/latency`).uint32();
      };
      expect(named(seed, [], { earlier })).toEqual(named(seed, []));
    });

    it(`stay what they were beside another pod, but for the nodes that pods get, seed ${seed}`, () => {
      const pod = `apiVersion: v1
kind: Pod
metadata: {name: more, namespace: kube-public}
spec: {nodeName: node-3, containers: [{name: c, image: "nginx:1.27"}]}
`;
      const before = named(seed, [], { log: calm });
      const beside = named(seed, one(apply(pod)), { log: calm });
      expect(Object.keys(beside).sort()).toEqual(Object.keys(before).sort());
      for (const [key, value] of Object.entries(beside))
        if ((value as { nodeName?: string }).nodeName === (before[key] as { nodeName?: string }).nodeName)
          expect({ key, ...value }).toEqual({ key, ...before[key] });
    });
  }

  it('move with every draw in sessions of the first release', () => {
    expect(named('one', configMap, { naming: 'drawn' })).not.toEqual(named('one', [], { naming: 'drawn' }));
  });
});
