import type { ObjectRecord } from '../../../protocol/index.ts';
import { allowedValues, NODE_LABEL } from '../../../read-cluster/disks.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import type { World } from '../../state/index.ts';
import type { DiskFacts, PodFacts } from './model.ts';
import { isOff, NO_NODE, placeOf, type Place } from './places.ts';

/** The only value that a volume's node affinity allows for a label, if there is only one. */
function onlyValue(volume: ObjectRecord | undefined, label: RegExp): string | undefined {
  const values = allowedValues(volume, label);
  return values.length === 1 ? values[0] : undefined;
}

/** A disk is drawn where it is confined to, or else outside the columns, under a pod that uses it. */
export function diskOf(world: World, places: readonly Place[], key: string, pods: readonly PodFacts[]): DiskFacts {
  const claim = world.object(key)?.object;
  const [spec, status] = [claim?.['spec'], claim?.['status']];
  const volume = world.object(`persistentvolumes/${spec?.volumeName}`);
  const node = onlyValue(volume, NODE_LABEL);
  const zone = onlyValue(volume, /zone$/);
  const home = placeOf(places, { node, zone: zone ?? world.get('machines', node ?? '')?.zone });
  const user = pods.find(({ claims, place }) => claims.includes(key) && place !== NO_NODE);
  return {
    key,
    name: splitObjectKey(key).name,
    place: home ?? user?.place ?? NO_NODE,
    isOutside: spec !== undefined && home === undefined && node === undefined && !volume?.object['spec'].hostPath,
    size: String(status?.capacity?.storage ?? spec?.resources?.requests?.storage ?? ''),
    phase: spec ? String(status?.phase ?? 'Pending') : '',
    zone: zone ?? node,
    isStranded:
      node === undefined ? places.some((place) => place.id === home && isOff(place)) : isPoweredOff(world, node),
  };
}
