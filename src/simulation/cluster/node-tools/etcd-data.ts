import { storeOf } from '../../components/containerd/store.ts';
import { EtcdDisk } from '../../components/etcd/index.ts';
import type { Backup } from '../../contracts/etcd.ts';
import type { Actor, Machine } from '../../engine/index.ts';
import { machineFiles, writeLog } from '../../linux/index.ts';
import { DATABASE, parseSnapshot } from '../../userland/etcd/snapshot.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';

const DEFAULT_DIRECTORY = '/var/lib/etcd';
const KEY = 'etcd data directories';

type Entries = readonly (readonly [string, NonNullable<ReturnType<Backup['get']>>])[];

/** The databases of one machine. A database file that etcd has opened holds only a label, which is the key here. */
interface Databases {
  open: string;
  readonly closed: Map<string, Entries>;
  count: number;
}

/** The files that hold etcd's database, and its path in them. Without a volume, they're lost with the container. */
function databaseFile(
  { assembly: { kubeadmComponents } }: ClusterControl,
  actor: Actor,
): readonly [Map<string, string>, string] {
  if (!kubeadmComponents) return [machineFiles(actor.machine), `${DEFAULT_DIRECTORY.slice(1)}/${DATABASE}`];
  const path = `${(kubeadmComponents.flag(actor, 'data-dir') ?? '').replace(/\/+$/, '')}/${DATABASE}`;
  const containers = [...storeOf(actor.machine).containers.values()];
  const { mounts = [] } =
    containers.findLast(({ program, process }) => program.daemon === 'etcd' && process?.running)?.status ?? {};
  const below = ({ containerPath }: (typeof mounts)[number]): string => containerPath.replace(/\/*$/, '/');
  const mount = mounts.find((one) => path.startsWith(below(one)));
  return mount ? [mount.files, path.slice(below(mount).length)] : [new Map(), path];
}

/**
 * Loads what etcd's data directory holds as etcd starts: the same data, a restored snapshot, earlier data or nothing.
 * Differs: etcd's data directory has only `member/snap/db`, which is read at each start. Changing it has no effect on a
 * member of a cluster with several members. Revisions always increase, as with `--bump-revision`.
 */
export function openDataDirectory(cluster: ClusterControl, actor: Actor): void {
  const { machine, engine } = actor;
  const [files, path] = databaseFile(cluster, actor);
  const text = files.get(path) ?? '';
  const known = machine.disk.get(KEY) as Databases | undefined;
  if (known?.open === text) return;
  const disk = EtcdDisk.of(machine);
  if (known && (disk.membership?.members.length ?? 1) > 1)
    return writeLog(
      actor,
      "Kubeglass doesn't simulate replacing the data of one etcd member of several, so this member keeps its data.",
    );
  const databases = known ?? { open: '', closed: new Map<string, Entries>(), count: 0 };
  if (known) {
    // Stored objects are frozen, and restoring one writes its new revision into it.
    known.closed.set(known.open, JSON.parse(JSON.stringify([...disk.backup()])) as Entries);
    disk.restoreBackup(new Map(known.closed.get(text) ?? parseSnapshot(text) ?? []), engine.nowUs);
    disk.foundCluster();
  }
  databases.open = databases.closed.has(text) ? text : `etcd database ${++databases.count} of ${machine.name}\n`;
  files.set(path, databases.open);
  machine.disk.set(KEY, databases);
}

/** Gives an etcd that runs as a systemd unit its data directory, when a user first logs in to its machine. */
export function exposeDataDirectory(cluster: ClusterControl, actor: Actor): void {
  if (actor.onStart) return;
  actor.onStart = () => openDataDirectory(cluster, actor);
  actor.onStart();
}

/** For `kubeadm reset`. */
export function deleteDataDirectory(machine: Machine): void {
  const files = machineFiles(machine);
  machine.disk.delete(KEY);
  for (const path of [...files.keys()])
    if (path.startsWith(`${DEFAULT_DIRECTORY.slice(1)}/member/`)) files.delete(path);
}
