import { MAX_DETAILED_NODES, type SimulationCommand } from '../../../protocol/index.ts';
import {
  type HeadlessCluster,
  type KubeObject,
  type NodeObject,
  type PodObject,
  ZONE_LABEL,
} from '../../../session/index.ts';
import { toYaml } from '../../../yaml/index.ts';
import { podsPerNode } from './capacity.ts';
import { combine, patchOf } from './change.ts';
import { isSingleInstance } from './single-instance.ts';
import type { Fix } from './types.ts';
import { nodesFor, spreadConstraint, spreadFix, zoneOf } from './spread-fix.ts';

/** Lets a budget allow one eviction. Where possible, a single replica gets a second one, which avoids an outage. */
export function budgetFix(
  cluster: HeadlessCluster,
  budget: KubeObject,
  workload: KubeObject | undefined,
  pod: PodObject,
): Fix {
  const { minAvailable, maxUnavailable } = budget.spec;
  const isStranded = nodesFor(cluster, pod.spec!).length < 2;
  const spread =
    workload && (workload.spec.replicas === 1 || isStranded) ? spreadFix(cluster, workload, pod) : undefined;
  if (spread && minAvailable === 1) return spread;
  const change = patchOf('budget', budget, { minAvailable, maxUnavailable }, { minAvailable: null, maxUnavailable: 1 });
  return spread ? combine([spread, change]) : change;
}

/**
 * Replaces a pod with a Deployment of two replicas. Undefined if the pod has environment values, because the manifest
 * would copy them into the session's log.
 */
export function deploymentFix(cluster: HeadlessCluster, pod: PodObject): Fix | undefined {
  const { metadata, spec: podSpec } = pod;
  const { name, namespace, labels } = metadata;
  const { nodeName, priority, preemptionPolicy, ephemeralContainers, ...spec } = podSpec!;
  const containers = [...spec.containers, ...(spec.initContainers ?? [])];
  if (containers.some(({ env }) => env?.some(({ value }) => value))) return undefined;
  const nodes = nodesFor(cluster, spec);
  if (nodes.length < 2 || isSingleInstance(cluster, pod)) return undefined;
  if (cluster.object(`deployments/${namespace}/${name}`)) return undefined;
  const selector = { matchLabels: labels ?? {} };
  const topologySpreadConstraints = [spreadConstraint(nodes, 'Deployment', selector)];
  const deploymentWith = (rest: object) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace },
    spec: { replicas: 2, selector, template: { metadata: { labels }, spec: { ...rest, topologySpreadConstraints } } },
  });
  const shown = { containers: spec.containers.map((container) => ({ name: container.name, image: container.image })) };
  return {
    kind: 'deployment',
    before: toYaml({ apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace, labels }, spec: shown }),
    after: toYaml(deploymentWith(shown)),
    commands: [
      { type: 'apply', manifest: toYaml(deploymentWith({ ...spec, restartPolicy: 'Always' })) },
      { type: 'kubectl', line: `kubectl delete pod ${name} -n ${namespace} --wait=false` },
    ],
  };
}

/** Adds as many copies of a node as the pods' requests need. Undefined if the simulation can't add that many. */
export function spareNodeFix(cluster: HeadlessCluster, like: string, pods: readonly PodObject[]): Fix | undefined {
  const node = cluster.object(`nodes/${like}`) as NodeObject;
  const { pods: _, 'ephemeral-storage': __, ...offered } = node.status!.allocatable!;
  const allocatable = Object.fromEntries(Object.entries(offered).filter(([, amount]) => amount !== '0'));
  const count = Math.ceil(pods.reduce((sum, { spec }) => sum + 1 / podsPerNode(spec!, node), 0));
  const machines = cluster.machines();
  const workers = machines.filter(({ isWorker }) => isWorker).length;
  if (workers + count > MAX_DETAILED_NODES || !cluster.topology.nodes.some(({ name }) => name === like))
    return undefined;
  const names: string[] = [];
  for (let number = 1; names.length < count; number++) {
    const name = `spare-${number}-${like.split('.')[0]!.slice(-40)}`;
    if (!machines.some((machine) => machine.name === name)) names.push(name);
  }
  const zone = zoneOf(node);
  const manifestOf = (name: string): string =>
    toYaml({
      kind: 'Node',
      metadata: { name, ...(zone && { labels: { [ZONE_LABEL]: zone } }) },
      status: { allocatable },
    });
  return {
    kind: 'nodes',
    before: '',
    after: names.map(manifestOf).join('---\n'),
    commands: names.map((target): SimulationCommand => ({ type: 'fault', fault: 'add-node', target, peer: like })),
  };
}
