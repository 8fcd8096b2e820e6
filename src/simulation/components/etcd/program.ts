import type { InspectionOf } from '../../../protocol/insides/index.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';
import type { EtcdCall } from '../../contracts/etcd.ts';
import type { Peer } from './cluster-member.ts';
import type { FsyncLatency } from './consensus.ts';
import { EtcdDisk } from './disk.ts';
import { joinCluster } from './join.ts';
import { EtcdServer } from './server.ts';
import type { Seal } from './mvcc/store.ts';
import { raftModule } from './lazy.ts';

export interface EtcdOptions {
  /**
   * The initial members of a new cluster, including this one, in the same order on each. Absent for a single member.
   */
  readonly members?: () => readonly Actor[];
  /** Finds the members on other machines. Defaults to searching the initial members. */
  readonly peer?: Peer;
  /** Returns the members' machines if this member joins an existing cluster (`--initial-cluster-state=existing`). */
  readonly joins?: (self: Actor) => readonly string[] | undefined;
  /** Called once for each put, at commit, so that the values' owner can stamp the revision into the value. */
  readonly seal?: Seal;
  /** The revision of an empty store in a new cluster. Defaults to 1. */
  readonly firstRevision?: number;
}

/** How often an unsynced watcher gets its next batch. Source: etcd 3.5 mvcc/watchable_store.go, syncWatchersLoop. */
const SYNC_WATCHERS_US = 100_000;

/**
 * Runs an etcd member, which serves `etcd` calls (contracts/etcd.ts). Its data is an EtcdDisk under `etcd` on the
 * machine's disk, so it survives a crash or power loss. Watches don't.
 */
export function etcdProgram(options: EtcdOptions = {}): Program {
  const fsync: FsyncLatency = { minUs: 300, maxUs: 800 };
  const peer: Peer = options.peer ?? ((name) => options.members?.().find(({ machine }) => machine.name === name));
  return function* (self: Actor): Process<void> {
    const disk = EtcdDisk.of(self.machine);
    disk.store.sealWith(options.seal);
    if (!(yield* findCluster(self, disk, peer, options))) return self.crash();
    if (disk.membership) yield* raftModule.load();
    disk.lessor.renewAll(self.engine.nowUs);
    const server = new EtcdServer(self, disk, fsync, peer);
    self.inspect = (): InspectionOf<'etcd'> => server.inspection();
    self.serve('etcd', (body, context) => server.handle(body as EtcdCall, context));
    server.scheduleExpiry();
    if (!server.isPublished) self.spawn(server.publish(), 0);
    for (;;) {
      yield* server.unsyncedArrived.wait();
      while (server.watches.hasUnsynced) {
        server.watches.syncWatchers();
        if (server.watches.hasUnsynced) yield SYNC_WATCHERS_US;
      }
    }
  };
}

/**
 * Resumes the cluster on disk, founds a new one, or joins an existing one. Returns false if this member was removed or
 * never added.
 */
function* findCluster(self: Actor, disk: EtcdDisk, peer: Peer, options: EtcdOptions): Process<boolean> {
  const known = disk.membership?.members.map(({ host }) => host);
  const others = disk.isRemoved ? known : known || disk.store.revision > 1 ? undefined : options.joins?.(self);
  if (others) return yield* joinCluster(self, disk, peer, others);
  if (known) return true;
  const machines = options.members?.().map(({ machine }) => machine.name);
  if (machines) disk.foundCluster(machines, self.machine.name);
  if (disk.store.revision === 1) disk.store.revision = options.firstRevision ?? 1;
  return true;
}
