import { expect } from 'vitest';
import { type SimulationCommand, workers } from '../../src/protocol/index.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import { Cluster } from '../../src/simulation/cluster/cluster.ts';
import { RandomStream } from '../../src/simulation/engine/index.ts';
import { withDeterminismGuard } from '../harness/determinism-guard.ts';

const SECOND = 1_000_000;
const RESOURCES = [
  'pods',
  'replicasets',
  'jobs',
  'endpoints',
  'endpointslices',
  'controllerrevisions',
  'persistentvolumeclaims',
  'persistentvolumes',
  'volumeattachments',
];
const NODES = ['node-1', 'node-2', 'node-3'] as const;

/** Returns a random pod template in YAML flow style. */
function template(name: string, random: RandomStream, ends: boolean): string {
  const command = ends
    ? `sleep ${random.between(1, 40)}; exit ${random.pick([0, 0, 1])}`
    : random.pick(['sleep 100000', 'sleep 100000', 'sleep 20; exit 1']);
  const init = random.pick([
    '',
    '',
    ', initContainers: [{name: i, image: busybox, command: [sleep, "2"]}]',
    ', initContainers: [{name: i, image: busybox, restartPolicy: Always, command: [sleep, "100000"]}]',
  ]);
  const grace = random.pick(['', 'terminationGracePeriodSeconds: 2, ', 'terminationGracePeriodSeconds: 0, ']);
  return `{metadata: {labels: {app: ${name}}}, spec: {${grace}${ends ? `restartPolicy: ${random.pick(['Never', 'OnFailure'])}, ` : ''}containers: [{name: c, image: busybox, command: [sh, -c, '${command}']}]${init}}}`;
}

const CLAIM =
  'volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}], ';

const kinds: Readonly<Record<string, (name: string, random: RandomStream) => string>> = {
  deployment: (name, random) =>
    `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: ${name}}\nspec: {replicas: ${random.between(1, 4)}, strategy: {type: ${random.pick(['RollingUpdate', 'Recreate'])}}, selector: {matchLabels: {app: ${name}}}, template: ${template(name, random, false)}}`,
  replicationcontroller: (name, random) =>
    `apiVersion: v1\nkind: ReplicationController\nmetadata: {name: ${name}}\nspec: {replicas: ${random.between(1, 4)}, selector: {app: ${name}}, template: ${template(name, random, false)}}`,
  statefulset: (name, random) =>
    `apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: ${name}}\nspec: {replicas: ${random.between(1, 3)}, serviceName: ${name}, podManagementPolicy: ${random.pick(['Parallel', 'OrderedReady'])}, ${random.pick(['', CLAIM])}selector: {matchLabels: {app: ${name}}}, template: ${template(name, random, false)}}`,
  daemonset: (name, random) =>
    `apiVersion: apps/v1\nkind: DaemonSet\nmetadata: {name: ${name}}\nspec: {selector: {matchLabels: {app: ${name}}}, template: ${template(name, random, false)}}`,
  job: (name, random) =>
    `apiVersion: batch/v1\nkind: Job\nmetadata: {name: ${name}}\nspec: {${random.pick(['', 'ttlSecondsAfterFinished: 20, ', 'podReplacementPolicy: Failed, ', 'completionMode: Indexed, '])}completions: ${random.between(1, 4)}, parallelism: ${random.between(1, 3)}, template: ${template(name, random, true)}}`,
  cronjob: (name, random) =>
    `apiVersion: batch/v1\nkind: CronJob\nmetadata: {name: ${name}}\nspec: {schedule: '* * * * *', concurrencyPolicy: ${random.pick(['Allow', 'Forbid', 'Replace'])}, jobTemplate: {spec: {template: ${template(name, random, true)}}}}`,
  service: (name) =>
    `apiVersion: v1\nkind: Service\nmetadata: {name: ${name}}\nspec: {selector: {app: ${name}}, ports: [{port: 80}]}`,
};

/**
 * Creates and deletes workloads of all kinds while nodes and controllers fail. Checks that nothing remains after the
 * last one is deleted.
 */
export function leftovers(seed: string): void {
  withDeterminismGuard(() => {
    const random = new RandomStream(`leftovers/${seed}`);
    const cluster = Cluster.create({ seed, topology: { ...workers({ count: 3 }), storage: true }, freeze: true });
    const done: string[] = [];
    const made: (readonly [kind: string, name: string])[] = [];
    let off = '';
    const act = (command: SimulationCommand): void => {
      done.push(`${(cluster.nowUs / SECOND).toFixed(0)} ${JSON.stringify(command)}`);
      cluster.execute(command);
    };
    const kubectl = (line: string): void => act({ type: 'kubectl', line });
    const power = (): void => {
      const target = off === '' ? random.pick(NODES) : off;
      act({ type: 'fault', fault: off === '' ? 'power-off' : 'power-on', target });
      off = off === '' ? target : '';
    };
    const make = (): void => {
      const kind = random.pick(Object.keys(kinds));
      const name = `w${made.length}`;
      made.push([kind, name]);
      act({ type: 'apply', manifest: kinds[kind](name, random) });
    };
    const changes = [
      make,
      make,
      make,
      power,
      () =>
        kubectl(
          `delete ${random.pick(made).join(' ')} --cascade=${random.pick(['background', 'foreground'])} --wait=false`,
        ),
      () => kubectl(`scale ${random.pick(made).join(' ')} --replicas=${random.int(5)}`),
      () => kubectl(`rollout restart ${random.pick(made).join(' ')}`),
      () => kubectl(`patch ${random.pick(made).join(' ')} -p '{"spec":{"suspend":${random.pick(['true', 'false'])}}}'`),
      () =>
        act({
          type: 'fault',
          fault: 'crash',
          target: random.pick(['kube-controller-manager', 'kube-scheduler', 'kube-apiserver']),
        }),
    ];
    cluster.runUntil(40 * SECOND);
    make();
    for (let i = 0; i < 25; i++) {
      random.pick(changes)();
      cluster.runUntil(cluster.nowUs + random.between(1, 40) * SECOND);
    }
    if (off !== '') power();
    cluster.runUntil(cluster.nowUs + 60 * SECOND);
    kubectl(`delete ${Object.keys(kinds).join(',')} --all --wait=false`);
    cluster.runUntil(cluster.nowUs + 200 * SECOND);
    kubectl('delete pvc --all --wait=false');
    cluster.runUntil(cluster.nowUs + 200 * SECOND);
    const left = RESOURCES.flatMap((resource) =>
      cluster
        .objects(resource)
        .filter(isOfWork)
        .map(({ metadata }) => `${resource}/${metadata.name}`),
    );
    expect(left, `seed ${seed}\n${done.join('\n')}`).toEqual([]);
  });
}

const isOfWork = ({ metadata }: KubeObject): boolean =>
  (metadata.namespace ?? 'default') === 'default' && metadata.name !== 'kubernetes';
