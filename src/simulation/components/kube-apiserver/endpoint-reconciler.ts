import { compareStrings } from '../../apimachinery/equality.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';
import { isStatusFailure } from '../../apimachinery/status.ts';
import type { Process } from '../../engine/index.ts';
import { addressOf, endpoints, endpointSlice } from './bootstrap.ts';
import { loopbackContext, SELF } from './loopback.ts';
import type { ApiServer } from './server.ts';

const INTERVAL_US = 10_000_000;
const TTL_SECONDS = 15;
const PREFIX = '/registry/masterleases/';
const END = '/registry/masterleases0';

/**
 * Maintains the `kubernetes` Service's endpoints for several API servers. Each server renews an etcd key with a 15 s
 * TTL, then writes all servers that have a live key to the endpoints. Source: kubernetes v1.32
 * pkg/controlplane/reconcilers/lease.go. Differs: an API server that stops lets its endpoint key expire instead of
 * deleting it. There are no `apiserver-…` identity Leases.
 */
export function* reconcileEndpoints(server: ApiServer): Process<void> {
  for (;;) {
    const lease = yield* server.storage.grantLease(TTL_SECONDS, 'heartbeat');
    if (!isStatusFailure(lease)) {
      const place = { key: PREFIX + addressOf(server), about: '', kind: 'heartbeat' } as const;
      yield* server.storage.guaranteedUpdate(place, undefined, (current) => signOfLife(current), lease);
      const found = yield* server.storage.list(PREFIX, END, 0, 0, 'heartbeat');
      if (typeof found === 'object' && 'kvs' in found)
        yield* write(server, found.kvs.map(({ key }) => key.slice(PREFIX.length)).sort(compareStrings));
    }
    yield INTERVAL_US;
  }
}

/**
 * The generation changes each time, because an unchanged object wouldn't be written and its lease wouldn't be renewed.
 */
const signOfLife = (current: KubeObject | undefined): KubeObject =>
  ({
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: { generation: (current?.metadata.generation ?? 0) + 1 },
  }) as KubeObject;

function* write(server: ApiServer, addresses: readonly string[]): Process<void> {
  for (const { group, version, resource, object } of [endpoints(addresses), endpointSlice(addresses)]) {
    const current = server.resources.get(group, resource)?.cached('default', 'kubernetes');
    if (current === undefined || addressesOf(current) === addressesOf(object)) continue;
    const body = { ...current, ...object, metadata: current.metadata };
    yield* server.handle(
      { verb: 'update', group, version, resource, namespace: 'default', name: 'kubernetes', body, ...SELF },
      loopbackContext(server),
    );
  }
}

const addressesOf = ({ subsets, endpoints: slices }: KubeObject): string =>
  JSON.stringify(subsets?.[0]?.addresses ?? slices?.map((one: { addresses: unknown }) => one.addresses));
