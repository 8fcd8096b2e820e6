import { AGGREGATED_DISCOVERY } from '../../../client-go/discovery.ts';
import type { Process } from '../../../engine/index.ts';
import { isLaterKind } from '../../../kinds/later-kind-names.ts';
import { kinds } from '../../../kinds/registry.ts';
import { reviewKinds } from '../../../kinds/review/kinds.ts';
import type { Session } from '../session.ts';
import type { Mapping } from './mapping.ts';

interface Discovered {
  readonly resource: string;
  readonly responseKind: { readonly group: string; readonly version: string; readonly kind: string };
  readonly scope: 'Namespaced' | 'Cluster';
  readonly singularResource: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly subresources?: readonly { readonly subresource: string }[];
}

interface DiscoveryList {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly { readonly resources?: readonly Discovered[] }[];
  }[];
}

/** Like kubectl's discovery cache on disk, this persists between runs and is refreshed only on a miss. */
const cache = new WeakMap<object, readonly Mapping[]>();

/** Returns the custom resources from the last discovery. */
export function* knownCustom(session: Session): Process<readonly Mapping[]> {
  return cache.get(session.client.actor) ?? (yield* discover(session));
}

/** Returns the first matching custom resource, refreshing discovery on a miss. */
export function* findCustom(session: Session, matches: (mapping: Mapping) => boolean): Process<Mapping | undefined> {
  const known = cache.get(session.client.actor)?.find(matches);
  return known ?? (yield* discover(session)).find(matches);
}

/** Asks the server for its custom resources, and refreshes the cache. */
export function* discover(session: Session): Process<readonly Mapping[]> {
  const { code, body } = yield* session.fetch('/apis', AGGREGATED_DISCOVERY);
  const mappings =
    code === 200
      ? (body as DiscoveryList).items.flatMap(({ versions }) =>
          versions.flatMap(({ resources = [] }) => resources.filter(isCustom).map(mappingOf)),
        )
      : [];
  if (code === 200) cache.set(session.client.actor, mappings);
  return mappings;
}

/**
 * Built-in groups are listed explicitly, because other projects also use groups such as `gateway.networking.k8s.io`.
 */
const ownGroups: ReadonlySet<string> = new Set([...kinds, ...reviewKinds].map(({ group }) => group));

const isCustom = ({ responseKind: { group, kind } }: Discovered): boolean =>
  (group.includes('.') && !ownGroups.has(group)) || isLaterKind({ group, kind });

function mappingOf({
  resource,
  responseKind,
  scope,
  singularResource,
  shortNames = [],
  categories = [],
  subresources = [],
}: Discovered): Mapping {
  const names = subresources.map(({ subresource }) => subresource);
  return {
    ...responseKind,
    resource,
    singular: singularResource,
    shortNames,
    categories,
    namespaced: scope === 'Namespaced',
    subresources: names,
  };
}
