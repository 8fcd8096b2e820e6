import type { InspectionOf } from '../../../protocol/insides/index.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import { install, type Workqueue } from '../../client-go/index.ts';
import { type CsiNodeCall, type CsiNodeInfo, isCsiError } from '../../contracts/csi.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';
import { listFiles } from '../../linux/index.ts';
import { StorageContext, wantedBytes } from './context.ts';
import { Disks } from './disks.ts';
import { driverOf, drivers } from './drivers.ts';
import type { StorageInspection } from '../../../protocol/insides/storage.ts';
import { manifestsOf } from './manifests.ts';
import { objectKey } from '../../apimachinery/meta.ts';
import { value } from '../../apimachinery/quantity.ts';
import type { LazyModule } from '../../loading/lazy-module.ts';

type Sync = 'provisionClaim' | 'reclaimVolume' | 'syncAttachment' | 'resizeClaim';

export interface StorageOptions {
  readonly sidecars: LazyModule<Record<Sync, (context: StorageContext, key: string) => Process<string | void>>>;
  readonly server: () => Actor;
  /** Has minikube's StorageClass instead of the usual three. */
  readonly isMinikube?: boolean;
}

const MAX_LISTED = 64;

/**
 * Simulates a cluster's storage: the disks and their contents, and the CSI drivers that create, attach and delete them.
 * It serves `csi`, the drivers' node service. Differs: with `storage: true`, one process simulates three CSI drivers
 * (`disk`, `local` and `nfs` of csi.kubeglass.dev) with their sidecars and disks. They have no pods, Leases or topology
 * feature gates. Snapshots, CSIStorageCapacity and raw block devices aren't supported. A claim for any other
 * provisioner stays Pending, as if that provisioner weren't installed.
 */
export function storageProgram({ server, isMinikube, sidecars }: StorageOptions): Program {
  return function* (self: Actor): Process<void> {
    const disks = new Disks(self.machine, !self.engine.leniency.createsEmptyDisks);
    self.inspect = (): InspectionOf<'storage'> => inspect(disks);
    self.serve('csi', function* (body) {
      return answer(disks, body as CsiNodeCall, self);
    });
    yield* install(self, server, 'storage', manifestsOf(isMinikube));
    const context = new StorageContext(self, server, disks, isMinikube);
    context.informers.start();
    yield* context.informers.waitForSync();
    startSidecars(context, sidecars);
  };
}

function startSidecars(context: StorageContext, module: StorageOptions['sidecars']): void {
  const queue = (name: string, sync: Sync): Workqueue =>
    context.queue(name, (key) => module.run((sidecars) => sidecars[sync](context, key)));
  const [claims, volumes] = [queue('claims', 'provisionClaim'), queue('volumes', 'reclaimVolume')];
  context.claims.addHandler({ onWrite: (claim) => claims.add(objectKey(claim)) });
  context.volumes.addHandler({ onWrite: (volume) => volumes.add(objectKey(volume)) });
  const attachments = queue('attachments', 'syncAttachment');
  context.attachments.addHandler({ onWrite: (attachment) => attachments.add(objectKey(attachment)) });
  const sizes = queue('sizes', 'resizeClaim');
  context.claims.addHandler({
    onWrite: (claim) => {
      if (claim.status?.phase === 'Bound' && wantedBytes(claim) > value(claim.status.capacity?.storage))
        sizes.add(objectKey(claim));
    },
  });
}

function answer(disks: Disks, call: CsiNodeCall, self: Actor): unknown {
  if (call.method === 'NodeGetInfo')
    return drivers.map(({ name, topologyKey, maxVolumesPerNode }): CsiNodeInfo => ({
      driver: name,
      topologyKeys: topologyKey === undefined ? [] : [topologyKey],
      ...(maxVolumesPerNode === undefined ? {} : { maxVolumes: maxVolumesPerNode }),
    }));
  self.touch();
  if (call.method === 'NodeUnpublishVolume') return disks.unmount(call.handle, call.node) ?? null;
  const driver = driverOf(call.driver);
  if (!driver) return { error: `driver name ${call.driver} not found in the list of registered CSI drivers` };
  const disk = disks.mount(driver, call.handle, call.node);
  if (isCsiError(disk)) return disk;
  disk.files.onChange = () => self.touch();
  return { files: disk.files };
}

function inspect({ byHandle }: Disks): StorageInspection {
  const all = [...byHandle.values()].sort((a, b) => compareStrings(a.handle, b.handle));
  return {
    disks: all.length,
    list: all.slice(0, MAX_LISTED).map(({ handle, driver, place, bytes, attachedTo = '', mountedOn, files }) => ({
      handle,
      driver,
      place,
      bytes,
      attachedTo,
      mountedOn: [...mountedOn].sort(compareStrings),
      files: files.size,
      contents: listFiles(files),
    })),
  };
}
