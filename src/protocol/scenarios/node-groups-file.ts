import * as z from 'zod/mini';
import { badLabel } from './node-labels.ts';
import { list, meets, refused, type Taken, text, whole } from '../validation/schema.ts';
import { node, type NodeSpec } from './topology-file.ts';
import { MAX_NODES } from './topology.ts';
import { quantity } from './workload-file.ts';

export const zones = list(text(), 100).check(meets((names) => names.length > 0, 'range', '1–100'));

const group = z
  .extend(node, {
    count: z.optional(whole(1, MAX_NODES)),
    /** The first number in their names. Default: 1. */
    firstIndex: z.optional(whole(0, 1_000_000)),
    zone: z.optional(text()),
    zones: z.optional(zones),
    cpu: z._default(quantity, '4'),
    memory: z._default(quantity, '8Gi'),
  })
  .check(refused(badLabel));
/**
 * A group of identical nodes in a scenario. With `count`, they're named `name-1`, `name-2` and so on, and spread
 * round-robin over `zones`. Without it, the group is one node with exactly that name.
 */
export type NodeGroup = Taken<typeof group>;

export const nodeGroups = list(group, MAX_NODES).check(
  meets(
    (groups) => {
      const length = groups.reduce((sum, { count = 1 }) => sum + count, 0);
      return length > 0 && length <= MAX_NODES;
    },
    'range',
    `1–${MAX_NODES}`,
  ),
);

/** Expands groups into nodes. Groups without a zone use the `usual` zones. */
export const nodesOf = (groups: readonly NodeGroup[], usual: readonly string[] = ['zone-a']): readonly NodeSpec[] =>
  groups.flatMap(({ count, firstIndex = 1, zone, zones: own, ...node }) => {
    const places = own ?? (zone === undefined ? usual : [zone]);
    if (count === undefined) return [{ ...node, zone: places[0]! }];
    return Array.from({ length: count }, (_, i) => ({
      ...node,
      name: `${node.name}-${firstIndex + i}`,
      zone: places[i % places.length]!,
    }));
  });
