import type { ObjectRecord } from '../../../protocol/index.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import type { World } from '../../state/index.ts';
import type { DiskFacts, PodFacts } from './model.ts';
import { isOff, NO_NODE, placeOf, type Place } from './places.ts';

type Requirement = { readonly key: string; readonly values?: readonly string[] };

/** The only value that a volume's node affinity allows for a label, if there is only one. */
function onlyValue(volume: ObjectRecord | undefined, label: RegExp): string | undefined {
  const terms = (volume?.object['spec']?.nodeAffinity?.required?.nodeSelectorTerms ?? []) as readonly {
    readonly matchExpressions?: readonly Requirement[];
  }[];
  const values = terms
    .flatMap(({ matchExpressions = [] }) => matchExpressions)
    .flatMap(({ key, values: allowed = [] }) => (label.test(key) ? allowed : []));
  return values.length === 1 ? values[0] : undefined;
}

/** The claims that a StatefulSet made from its templates. They outlive its pods. */
export function claimsOfStatefulSet(world: World, { object: { metadata, spec } }: ObjectRecord): string[] {
  const templates = (spec?.volumeClaimTemplates ?? []) as readonly { readonly metadata: { readonly name: string } }[];
  return templates.flatMap((template) => {
    const stem = `persistentvolumeclaims/${metadata.namespace}/${template.metadata.name}-${metadata.name}-`;
    const all = world.byResource.keys('persistentvolumeclaims');
    return all.filter((key) => key.startsWith(stem) && /^\d+$/.test(key.slice(stem.length)));
  });
}

/** A disk is drawn where it is confined to, or else outside the columns, under a pod that uses it. */
export function diskOf(world: World, places: readonly Place[], key: string, pods: readonly PodFacts[]): DiskFacts {
  const claim = world.object(key)?.object;
  const [spec, status] = [claim?.['spec'], claim?.['status']];
  const volume = world.object(`persistentvolumes/${spec?.volumeName}`);
  const node = onlyValue(volume, /(hostname|node)$/);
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
