import type { ProxyRoute, RouteRule } from '../../../protocol/insides/packets.ts';
import { routeAmong } from '../reverse-proxy/record-route.ts';
import type { Entry, Server } from './plan.ts';

interface Listing {
  readonly rules: readonly RouteRule[];
  /** One rule for each of an entry's backends. */
  readonly byEntry: ReadonlyMap<Entry, readonly RouteRule[]>;
}

const listings = new WeakMap<Server, Listing>();

function list({ hosts }: Server): Listing {
  const byEntry = new Map<Entry, RouteRule[]>();
  for (const [host, entries] of hosts)
    for (const entry of entries) {
      const rule = { object: `httproutes/${entry.route}`, host, path: entry.match.path?.value ?? '/' };
      const backends = entry.backends.length > 0 ? entry.backends : [{ service: '' }];
      byEntry.set(
        entry,
        backends.map(({ service }) => ({ ...rule, service })),
      );
    }
  return { rules: [...byEntry.values()].flat(), byEntry };
}

/** Describes a listener's rules, and the entry and backend that a request got, for observers. */
export function routeOf(server: Server | undefined, entry: Entry | undefined, backend: number): ProxyRoute {
  if (!server) return routeAmong('Gateway', [], undefined);
  let listing = listings.get(server);
  if (!listing) listings.set(server, (listing = list(server)));
  return routeAmong('Gateway', listing.rules, entry && listing.byEntry.get(entry)?.[backend]);
}
