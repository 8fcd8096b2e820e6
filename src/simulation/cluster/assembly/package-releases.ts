import type { Actor, Engine, Machine } from '../../engine/index.ts';
import type { KubernetesVersion, Release } from '../../versions/index.ts';

/** The packages that an upgrade replaces. */
export const packageNames = ['kubeadm', 'kubectl', 'kubelet'] as const;
export type PackageName = (typeof packageNames)[number];

interface Installation {
  readonly name: string;
  readonly release: Release;
  /** How often the machine's kubelet had started by then. */
  readonly kubeletStarts: number;
}

const KEY = 'installed packages';
const installations = ({ disk }: Machine): readonly Installation[] => (disk.get(KEY) ?? []) as Installation[];

/** The installed release of a package. Machines come with the release that the cluster starts with. */
export const packageRelease = (engine: Engine, machine: Machine, name: PackageName): Release =>
  installations(machine).findLast((one) => one.name === name)?.release ?? engine.release;

/** Replaces a package. A running kubelet keeps its release until it restarts. */
export function installPackage(machine: Machine, name: PackageName, release: Release): void {
  const kubelet = machine.actors.find(({ component }) => component === 'kubelet');
  machine.disk.set(KEY, [...installations(machine), { name, release, kubeletStarts: kubelet?.starts ?? 0 }]);
  if (kubelet && name === 'kubelet') kubelet.installedRelease = release;
  kubelet?.touch();
}

/** The release that a process ran after one of its starts, counted from 1. Only a kubelet's earlier ones are known. */
export function releaseAtStart({ component, machine, release, engine }: Actor, start: number): Release {
  if (component !== 'kubelet') return release;
  const before = installations(machine).findLast((one) => one.name === 'kubelet' && one.kubeletStarts < start);
  return before?.release ?? engine.release;
}

const LISTS = 'package lists';

/** The minor versions whose package lists the last `apt-get update` read, newest first. Unset before the first login. */
export const packageLists = ({ disk }: Machine): readonly KubernetesVersion[] | undefined =>
  disk.get(LISTS) as readonly KubernetesVersion[] | undefined;

export function setPackageLists({ disk, actors }: Machine, versions: readonly KubernetesVersion[]): void {
  disk.set(LISTS, versions);
  actors.find(({ component }) => component === 'kubelet')?.touch();
}
