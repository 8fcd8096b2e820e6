import * as z from 'zod/mini';
import { form, list, meets, refused, type Taken, text, whole, written } from '../validation/schema.ts';
import { MAX_PODS, MAX_WORKLOADS } from './topology.ts';

const label = (longest: number) => form(/^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/, 'RFC 1123: a-z, 0-9, "-"', longest);

/** A quantity in Kubernetes' format. */
export const QUANTITY = /^[+-]?(\d+\.?\d*|\.\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\d{1,2})?$/;

/** A positive quantity. */
export const quantity = written(
  form(QUANTITY, '4, 500m, 8Gi', 32).check(meets((amount) => !(parseFloat(amount) <= 0), 'positive')),
);

const workload = z.object({
  // Generated names add up to 16 characters, and a label can have 63.
  name: label(47),
  /** Created if it doesn't exist. Default: `default`. */
  namespace: z.optional(label(63)),
  replicas: whole(0, MAX_PODS),
  image: text(512).check(meets((image) => image.trim() === image && image !== '', 'format', 'nginx:1.27')),
  /** Each Pod's requests. Default: none. */
  cpu: z.optional(quantity),
  memory: z.optional(quantity),
});

/**
 * A Deployment that is already running when the session begins. Its Pods are Ready on their nodes, with one container
 * each and the label `app: <name>`. Pods that don't fit, or whose image doesn't run, go through the normal Kubernetes
 * lifecycle instead.
 */
export type RunningWorkload = Taken<typeof workload>;

export const runningWorkloads = list(workload, MAX_WORKLOADS).check(
  refused((workloads) => {
    const seen = new Set<string>();
    let left = MAX_PODS;
    for (const [index, { name, namespace = 'default', replicas }] of workloads.entries()) {
      const key = `${namespace}/${name}`;
      if (seen.has(key)) return { at: [index, 'name'], code: 'twice' };
      seen.add(key);
      if (replicas > left) return { at: [index, 'replicas'], code: 'range', limit: `0–${left}` };
      left -= replicas;
    }
    return undefined;
  }),
);
