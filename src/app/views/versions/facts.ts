import { IMPLIED_VERSION, type ObjectRecord, usesKubeadm } from '../../../protocol/index.ts';
import { isCordoned, nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { keyOf } from '../../../read-cluster/objects.ts';
import { podsOn } from '../../../read-cluster/pods.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

/** In the order in which kubeadm upgrades them. */
const COMPONENTS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
/** Keeps the table of a large cluster quick to draw. */
const MAX_NODES = 100;

export interface Version {
  readonly now: string;
  /** What the cluster started with, if that differs. */
  readonly before?: string | undefined;
  /** An installed version that runs from the next start on. */
  readonly next?: string | undefined;
  /** The process that runs it. A package has none. */
  readonly actor?: string;
  readonly isStopped?: boolean;
}

export type Part = 'kubelet' | 'kube-proxy' | 'kubeadm' | 'repository';

export interface NodeVersions extends Readonly<Record<Part, Version | undefined>> {
  readonly name: string;
  /** How many minor versions its kubelet is behind the newest API server. Negative if it's ahead of any. */
  readonly skew: number;
  readonly isCordoned: boolean;
  readonly pods: readonly ObjectRecord[];
}

export interface ControlPlane {
  readonly machine: string;
  readonly components: readonly (Version & { readonly name: string })[];
}

export interface Versions {
  readonly controlPlanes: readonly ControlPlane[];
  readonly nodes: readonly NodeVersions[];
}

const minorOf = (version: string): number => Number(version.split('.')[1]);
const changed = (now: string, initial: string | undefined): Version => ({
  now,
  before: now === initial ? undefined : initial,
});
const initialMinor = ({ topology }: Snapshot): string => `v${topology?.kubernetesVersion ?? IMPLIED_VERSION}`;

/** Only bare machines report their processes' versions. All others run the cluster's. */
function versionOf(snapshot: Snapshot, machine: string, component: string): Version | undefined {
  const { world, topology } = snapshot;
  const actor = world.get('actors', `${machine}/${component}`);
  const common =
    usesKubeadm(topology) || component === 'etcd'
      ? undefined
      : nodeHealthOf(world.object(world.byResource.keys('nodes')[0] ?? '')).kubeletVersion || initialMinor(snapshot);
  const now = actor?.version ?? common;
  if (!now || actor?.starts === 0) return undefined;
  if (!actor) return component === 'kubelet' ? { now } : undefined;
  return { now, before: actor.initialVersion, actor: actor.id, isStopped: actor.state !== 'running' };
}

export const ownPodsOn = (world: World, name: string): ObjectRecord[] =>
  podsOn(world, name).filter((pod) => !keyOf(pod).startsWith('pods/kube-') && world.filter.shows(keyOf(pod)));

function nodeOf(snapshot: Snapshot, name: string, serverMinors: readonly number[]): NodeVersions {
  const { world } = snapshot;
  const kubelet = versionOf(snapshot, name, 'kubelet');
  const { packages, repositories: [repository] = [] } = world.get('actors', `${name}/kubelet`)?.host ?? {};
  const gaps = kubelet ? serverMinors.map((minor) => minor - minorOf(kubelet.now)) : [];
  return {
    name,
    kubelet: kubelet && { ...kubelet, next: packages?.kubelet === kubelet.now ? undefined : packages?.kubelet },
    'kube-proxy': versionOf(snapshot, name, 'kube-proxy'),
    kubeadm: packages && changed(packages.kubeadm, kubelet?.before ?? kubelet?.now),
    repository: repository ? changed(`v${repository}`, initialMinor(snapshot)) : undefined,
    skew: Math.min(0, ...gaps) || Math.max(0, ...gaps),
    isCordoned: isCordoned(world.object(`nodes/${name}`)),
    pods: ownPodsOn(world, name),
  };
}

export function readVersions(snapshot: Snapshot): Versions {
  const { world, largeCluster } = snapshot;
  const machines = world.machinesByRole.keys('control-plane');
  const controlPlanes = machines
    .map((machine) => ({
      machine,
      components: COMPONENTS.flatMap((name) => {
        const version = versionOf(snapshot, machine, name);
        return version ? [{ ...version, name }] : [];
      }),
    }))
    .filter(({ components }) => components.length > 0);
  const minors = machines.flatMap((machine) => versionOf(snapshot, machine, 'kube-apiserver')?.now ?? []).map(minorOf);
  const workers = world.machinesByRole.keys('worker').slice(0, MAX_NODES);
  const names = largeCluster.exists
    ? workers
    : [...new Set([...machines, ...workers])].filter((name) => world.object(`nodes/${name}`));
  return { controlPlanes, nodes: names.map((name) => nodeOf(snapshot, name, minors)) };
}
