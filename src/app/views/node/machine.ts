import {
  inspectionOf,
  type ActorRecord,
  type Change,
  type ContainerRuntimeInspection,
  type HostRecord,
  type KubeletInspection,
  type ObjectRecord,
} from '../../../protocol/index.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';

/** One machine at the time being viewed. */
export interface Machine {
  readonly name: string;
  readonly isPowered: boolean;
  /** Undefined until the kubelet has registered it. */
  readonly node: ObjectRecord | undefined;
  readonly kubelet: ActorRecord;
  readonly runtime: ActorRecord;
  /** cri-dockerd, on a node that runs Docker Engine. */
  readonly adapter: ActorRecord | undefined;
  readonly host: HostRecord;
  /** What the kubelet and the runtime last reported, since files, images and containers outlast both. */
  readonly kubeletState: KubeletInspection | undefined;
  readonly runtimeState: ContainerRuntimeInspection | undefined;
}

const lastReports = new WeakMap<ActorRecord, ActorRecord | undefined>();

/** A process's latest record that has an inspection. */
function lastReport({ world, atUs }: Snapshot, actor: ActorRecord): ActorRecord | undefined {
  if (actor.inspection) return actor;
  if (!lastReports.has(actor)) {
    const change = (world.between(-1, atUs) as readonly Change[]).findLast(
      ({ key, before }) => key === actor.id && (before as ActorRecord | null)?.inspection,
    );
    lastReports.set(actor, change?.before as ActorRecord | undefined);
  }
  return lastReports.get(actor);
}

/** Returns undefined for a machine without a kubelet, and in a large cluster until its processes have been sent. */
export function readMachine(snapshot: Snapshot, name: string): Machine | undefined {
  const { world } = snapshot;
  const record = world.get('machines', name);
  const kubelet = world.get('actors', `${name}/kubelet`);
  const runtime = world.get('actors', `${name}/${record?.runtime ?? 'containerd'}`);
  if (!record || !kubelet?.host || !runtime) return undefined;
  const { host } = kubelet;
  return {
    name,
    isPowered: record.powered,
    node: world.object(`nodes/${name}`),
    kubelet,
    runtime,
    adapter: world.get('actors', `${name}/cri-dockerd`),
    host,
    kubeletState: inspectionOf(host.manifests.length > 0 ? lastReport(snapshot, kubelet) : kubelet, 'kubelet'),
    runtimeState: inspectionOf(lastReport(snapshot, runtime), 'containerd', 'crio', 'dockerd'),
  };
}

export const isRunning = ({ isPowered }: Machine, actor: ActorRecord | undefined): boolean =>
  isPowered && actor?.state === 'running';

export const reachesRuntime = (machine: Machine): boolean =>
  isRunning(machine, machine.runtime) && (!machine.adapter || isRunning(machine, machine.adapter));

export const registryOf = (world: World): ActorRecord | undefined =>
  world.machinesByRole.keys('outside').flatMap((name) => world.get('actors', `${name}/registry`) ?? [])[0];

/** An image's name without the default registry. */
export const imageName = (image: string): string => image.replace(/^docker\.io\/(library\/)?/, '');

export const megabytes = (bytes: number): string => `${Math.max(1, Math.round(bytes / 1_000_000))} MB`;
