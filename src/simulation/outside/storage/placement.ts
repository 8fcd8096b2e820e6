import type { Node, VolumeNodeAffinity } from 'kubernetes-types/core/v1.d.ts';
import { compareStrings } from '../../apimachinery/equality.ts';
import { fnv1a32 } from '../../apimachinery/hash.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import type { Driver } from './drivers.ts';
import type { ClaimObject, ClassObject } from './resources.ts';

export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';

/**
 * Chooses where to create a claim's volume: at the node that the scheduler selected, or else in a location derived from
 * the claim's name, so that a StatefulSet's claims are spread over the zones. Returns '' for a driver without topology,
 * and undefined if no location fits. Source: kubernetes-csi external-provisioner pkg/controller/topology.go.
 */
export function placeOf(
  driver: Driver,
  claim: ClaimObject,
  { allowedTopologies }: ClassObject,
  nodes: Iterable<Typed<Node>>,
): string | undefined {
  const key = driver.topologyKey;
  if (key === undefined) return '';
  const selected = claim.metadata.annotations?.[SELECTED_NODE];
  const places = new Set<string>();
  for (const { metadata } of nodes) {
    const place = metadata.labels?.[key];
    if (place === undefined) continue;
    if (metadata.name === selected) return place;
    places.add(place);
  }
  if (selected !== undefined) return undefined;
  const allowed = allowedTopologies?.flatMap(({ matchLabelExpressions = [] }) =>
    matchLabelExpressions.filter((term) => term.key === key).flatMap(({ values }) => values),
  );
  const choice = [...places].filter((place) => !allowed?.length || allowed.includes(place)).sort(compareStrings);
  if (choice.length === 0) return undefined;
  const [, base, ordinal] = /^(.*?)(?:-(\d+))?$/.exec(claim.metadata.name!)!;
  return choice[(fnv1a32(base) + Number(ordinal ?? 0)) % choice.length];
}

/** Returns the node affinity for a volume in `place`. */
export function affinityOf({ topologyKey }: Driver, place: string): VolumeNodeAffinity | undefined {
  if (topologyKey === undefined) return undefined;
  return {
    required: { nodeSelectorTerms: [{ matchExpressions: [{ key: topologyKey, operator: 'In', values: [place] }] }] },
  };
}
