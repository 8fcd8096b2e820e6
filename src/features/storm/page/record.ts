import { parseTime } from '../../../protocol/time.ts';
import { isCordoned } from '../../../read-cluster/nodes.ts';
import { isReady } from '../../../read-cluster/objects.ts';
import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { matches } from '../../../read-cluster/selectors.ts';
import type { ShopState, StormRecord } from '../logic/debrief.ts';
import type { Change, ObjectRecord, TrafficMinute } from '../../../protocol/index.ts';
import type { Store, World } from '../../../app/state/index.ts';

/** Whether a pod or pod template has the labels that the shop's Service selects. */
function isOfShop(world: World, { metadata }: Pick<ObjectRecord['object'], 'metadata'>): boolean {
  const matchLabels = world.object('services/default/shop')?.object['spec']?.selector ?? {};
  return matches({ matchLabels }, metadata.labels ?? {});
}

/** The images of the pods behind the shop's Service, and of every revision of its Deployment, up to `toUs`. */
export function shopImages(world: World, toUs: number): readonly (readonly string[])[] {
  return ['pods', 'replicasets']
    .flatMap((resource) => world.byResource.keys(resource).filter((key) => key.startsWith(`${resource}/default/`)))
    .map((key) => world.object(key)!.object)
    .filter(({ metadata }) => parseTime(metadata.creationTimestamp) < toUs)
    .map((object) => object['spec'].template ?? object)
    .filter((pod) => isOfShop(world, pod))
    .map(({ spec }) => spec.containers.map(({ image }: { readonly image: string }) => image));
}

/** Reads the storm's history from the store, which must be showing the present. */
export function recordOf({ world, tallies, session }: Store, minutes: readonly TrafficMinute[]): StormRecord {
  const { topology, commands } = session.file;
  const isRelevant = (key: string): boolean => key.startsWith('pods/default/') || key.startsWith('nodes/');
  const present = [...world.tables.objects].filter(([key]) => isRelevant(key));
  // Every change that has been applied has its `before`.
  const changes = (world.between(0, Infinity) as readonly Change[])
    .filter(({ table, key }) => table === 'objects' && isRelevant(key))
    .toReversed();
  const shopAt = (atUs: number): ShopState => {
    const objects = new Map<string, ObjectRecord | null>(present);
    for (const change of changes) if (change.atUs > atUs) objects.set(change.key, change.before as ObjectRecord | null);
    const records = [...objects.values()].filter((record) => record !== null);
    return {
      pods: records
        .filter(({ resource, object }) => resource === 'pods' && isOfShop(world, object))
        .map((pod) => ({ node: nodeNameOf(pod), ip: pod.object['status']?.podIP ?? '', ready: isReady(pod) })),
      cordonedNodes: records
        .filter((one) => one.resource === 'nodes' && isCordoned(one))
        .map(({ object }) => object.metadata.name!),
    };
  };
  return {
    storm: topology.storm!,
    commands,
    minutes,
    tallies: (fromUs, toUs) => tallies.between(fromUs, toUs),
    shopAt,
  };
}
