import * as z from 'zod/mini';
import { percent, pluginArgs } from './scheduler-args.ts';
import { list, only, refused, subdomain, type Taken, whole } from '../validation/schema.ts';

const points = [
  'multiPoint',
  'preEnqueue',
  'queueSort',
  'preFilter',
  'filter',
  'postFilter',
  'preScore',
  'score',
  'reserve',
  'permit',
  'preBind',
  'bind',
  'postBind',
] as const;

/** The plugins that kube-scheduler v1.32 enables by default. No others are simulated. */
const schedulerPlugins = [
  'SchedulingGates',
  'PrioritySort',
  'NodeUnschedulable',
  'NodeName',
  'TaintToleration',
  'NodeAffinity',
  'NodePorts',
  'NodeResourcesFit',
  'VolumeRestrictions',
  'NodeVolumeLimits',
  'VolumeBinding',
  'VolumeZone',
  'PodTopologySpread',
  'InterPodAffinity',
  'DefaultPreemption',
  'NodeResourcesBalancedAllocation',
  'ImageLocality',
  'DefaultBinder',
] as const;

/** A profile's list of plugins. A score `weight` that is 0 or missing means the default weight. */
const pluginList = (names: readonly string[]) =>
  list(only({ name: z.enum(names), weight: z.optional(whole(0, 10_000)) }), 100).check(refused(twice));

/** Finds the first duplicate name in a list. */
function twice(entries: readonly { readonly name: string }[]) {
  const again = entries.findIndex(({ name }, i) => entries.findIndex((other) => other.name === name) < i);
  return again < 0 ? undefined : ({ at: [again, 'name'], code: 'twice' } as const);
}

const pluginLists = only({
  enabled: z.optional(pluginList(schedulerPlugins)),
  /** `*` for all. */
  disabled: z.optional(pluginList([...schedulerPlugins, '*'])),
});

/** The scheduler can't run without a plugin that sorts the queue and one that binds. */
const needed = { queueSort: 'PrioritySort', bind: 'DefaultBinder' } as const;

/** By extension point; `multiPoint` means all of them. */
const plugins = only(
  Object.fromEntries(points.map((point) => [point, z.optional(pluginLists)])) as Readonly<
    Record<(typeof points)[number], z.ZodMiniOptional<typeof pluginLists>>
  >,
).check(
  ...(['queueSort', 'bind'] as const).map((point) =>
    refused((lists: Readonly<Partial<Record<(typeof points)[number], PluginLists>>>) => {
      const name = needed[point];
      const places = [point, 'multiPoint'] as const;
      const on = places.some((at) => lists[at]?.enabled?.some((entry) => entry.name === name));
      const off = places.find((at) => lists[at]?.disabled?.some((entry) => entry.name === name || entry.name === '*'));
      if (off === undefined || on) return undefined;
      return { at: [off, 'disabled'], code: 'requires', limit: `${point}.enabled: [{name: ${name}}]` };
    }),
  ),
);
type PluginLists = Taken<typeof pluginLists>;

const profile = only({
  schedulerName: z.optional(subdomain),
  percentageOfNodesToScore: z.optional(percent),
  plugins: z.optional(plugins),
  pluginConfig: z.optional(list(z.discriminatedUnion('name', pluginArgs), 100).check(refused(twice))),
});

const seconds = whole(1, 86_400);

/**
 * Source of the rules: kubernetes v1.32 pkg/scheduler/apis/config/validation/validation.go.
 * Differs: extenders, `parallelism`, leader election and client settings are rejected, because they would have no
 * effect.
 */
export const schedulerConfiguration = only({
  apiVersion: z.optional(z.literal('kubescheduler.config.k8s.io/v1')),
  kind: z.optional(z.literal('KubeSchedulerConfiguration')),
  percentageOfNodesToScore: z.optional(percent),
  podInitialBackoffSeconds: z.optional(seconds),
  podMaxBackoffSeconds: z.optional(seconds),
  profiles: z.optional(list(profile, 50).check(refused(namesakes))),
}).check(
  refused(({ podInitialBackoffSeconds: first = 1, podMaxBackoffSeconds: most = 10 }) =>
    most < first ? { at: ['podMaxBackoffSeconds'], code: 'range', limit: `≥ ${first}` } : undefined,
  ),
);

/** Profile names must be unique, because pods select a profile by name. */
function namesakes(profiles: readonly { readonly schedulerName?: string }[]) {
  const seen = new Set<string>();
  for (const [i, { schedulerName }] of profiles.entries()) {
    if (schedulerName === undefined && profiles.length > 1) return { at: [i, 'schedulerName'], code: 'text' } as const;
    const name = schedulerName ?? 'default-scheduler';
    if (seen.has(name)) return { at: [i, 'schedulerName'], code: 'twice' } as const;
    seen.add(name);
  }
  return undefined;
}

/**
 * The simulated part of kubescheduler.config.k8s.io/v1 KubeSchedulerConfiguration. Pods select a profile with
 * spec.schedulerName.
 */
export type KubeSchedulerConfiguration = Taken<typeof schedulerConfiguration>;
