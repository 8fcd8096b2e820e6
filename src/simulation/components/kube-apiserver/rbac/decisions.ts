import { getOrInsert } from '../../../../protocol/collections.ts';
import type { Attributes, AccessVerdict } from '../authorization.ts';

/** The cached decisions for one verb on one resource. */
interface Known {
  readonly group: string;
  readonly subresource: string;
  /** The decision for all namespaces, if it doesn't depend on the namespace. */
  everywhere: AccessVerdict | undefined;
  byNamespace: Map<string, AccessVerdict> | undefined;
}

/** Caches one user's decisions. It uses nested maps to avoid building a key string for every request. */
export class Decisions {
  private readonly byVerb = new Map<string, Map<string, Known[]>>();

  find({ verb, resource, group, subresource, namespace }: Attributes): AccessVerdict | undefined {
    const list = this.byVerb.get(verb)?.get(resource);
    if (list === undefined) return undefined;
    for (const known of list)
      if (known.group === group && known.subresource === subresource)
        return known.everywhere ?? known.byNamespace?.get(namespace);
    return undefined;
  }

  keep(attributes: Attributes, verdict: AccessVerdict, everywhere: boolean): void {
    const known = this.place(attributes);
    if (everywhere) known.everywhere = verdict;
    else (known.byNamespace ??= new Map()).set(attributes.namespace, verdict);
  }

  private place({ verb, resource, group, subresource }: Attributes): Known {
    const resources = getOrInsert(this.byVerb, verb, () => new Map());
    const list = getOrInsert(resources, resource, () => []);
    let known = list.find((one) => one.group === group && one.subresource === subresource);
    if (known === undefined) list.push((known = { group, subresource, everywhere: undefined, byNamespace: undefined }));
    return known;
  }
}
