import { useMemo } from 'react';
import { useStore } from 'zustand';
import { disksOf, type Disk } from '../../../read-cluster/disks.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { isTerminating, nameIn, splitObjectKey } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { useTexts } from '../../i18n/index.ts';
import { versionOf } from '../../kit/look/workload-colors.ts';
import { refersTo, useAppStore, useConcealed, type World } from '../../state/index.ts';
import { useRevision } from '../desired-state/useWorkloads.ts';
import type { Translate } from '../nodes/PodFace.tsx';
import type { Backend } from '../traffic/backends.ts';

export const STORAGE = 'outside/storage';

export interface DrawnDisk extends Pick<Disk, 'key' | 'volume' | 'home'> {
  /** Its owner's name or else its claim's, and the whole label, such as "Disk of db-0". */
  readonly name: string;
  readonly label: string;
  readonly status: string;
  /** Whether it's held by a node without power, a pod waits for it, or its claim is being deleted. */
  readonly isStuck: boolean;
  /** The wire to each pod that mounts it or waits for it. */
  readonly wires: readonly Backend[];
}

function drawnDisk(world: World, { key, volume, owner, home, nodes, pods }: Disk, t: Translate): DrawnDisk {
  const wires = pods.map((pod): Backend => {
    const record = world.object(pod)!;
    const node = nodeNameOf(record);
    const disk = nodes.includes(node) ? 'mounted' : 'waiting';
    return { service: key, pod, ip: '', node, version: versionOf(record), dead: isPoweredOff(world, node), disk };
  });
  const waiting = wires.find(({ disk }) => disk === 'waiting')?.node;
  const isStuck = waiting !== undefined || [home ?? [], nodes].flat().some((node) => isPoweredOff(world, node));
  const inUse = isStuck ? 'attached' : 'outside';
  const isDeleting = isTerminating(world.object(key)!);
  const state = isDeleting ? 'deleting' : home ? 'local' : nodes.length > 0 ? inUse : waiting ? 'attaching' : 'unused';
  const name = owner ?? (key === volume ? String(world.object(key)!.object['spec'].claimRef.name) : nameIn(key));
  const label = t(owner ? 'disk.of' : 'disk.named', { name });
  const status = t(`disk.${state}`, { node: home ?? (nodes.join(', ') || (waiting ?? '')) });
  return { key, volume, home, name, label, status, isStuck: isStuck || isDeleting, wires };
}

/** The disks that the stage draws. In a challenge they could give the cause away, so only its steps can show them. */
export function useDisks(): readonly DrawnDisk[] {
  const { t } = useTexts('stage');
  const { world, highlight, largeCluster } = useAppStore();
  const [revision, off, isConcealed] = [useRevision(), useStore(world.poweredOff.cell('')), useConcealed()];
  const shown = useStore(highlight, (state) => state.shown);
  const json = useMemo(() => {
    const isNamed = ({ key, volume }: Disk): boolean =>
      shown.some((name) => [key, volume, STORAGE].some((one) => refersTo(name, one)));
    const isListed = ({ key }: Disk): boolean => !splitObjectKey(key).namespace || world.filter.shows(key);
    const disks = (largeCluster.exists ? [] : disksOf(world)).filter(
      (one) => isListed(one) && (!isConcealed || isNamed(one)),
    );
    return JSON.stringify(disks.map((disk) => drawnDisk(world, disk, t)));
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `revision` and `off` say when the world has changed
  }, [world, largeCluster, shown, isConcealed, t, revision, off]);
  return useMemo(() => JSON.parse(json) as DrawnDisk[], [json]);
}
