import * as z from 'zod/mini';
import { list, meets, only, refused, text, whole } from '../validation/schema.ts';

export const percent = whole(0, 100);
const names = list(text(), 100);
const resources = list(only({ name: text(), weight: z.optional(whole(1, 100)) }), 100);

/** The points of a scoring curve, with strictly increasing utilization. */
const shape = list(only({ utilization: percent, score: whole(0, 10) }), 100).check(
  meets((points) => points.length > 0, 'range', '≥ 1'),
  refused((points) => {
    const back = points.findIndex(({ utilization }, i) => i > 0 && utilization <= points[i - 1]!.utilization);
    return back < 0 ? undefined : { at: [back, 'utilization'], code: 'order' };
  }),
);

const scoringStrategy = only({
  type: z.pipe(
    z.transform((type: unknown) => type ?? 'LeastAllocated'),
    z.enum(['LeastAllocated', 'MostAllocated', 'RequestedToCapacityRatio']),
  ),
  resources: z.optional(resources),
  requestedToCapacityRatio: z.optional(only({ shape })),
}).check(
  refused(({ type, requestedToCapacityRatio }) =>
    type === 'RequestedToCapacityRatio' && requestedToCapacityRatio === undefined
      ? { at: ['requestedToCapacityRatio'], code: 'object' }
      : undefined,
  ),
);

const constraint = only({
  maxSkew: whole(1, 1_000_000),
  topologyKey: text(),
  whenUnsatisfiable: z.enum(['ScheduleAnyway', 'DoNotSchedule']),
});

const rules = list(
  only({
    key: text(),
    operator: z.enum(['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt']),
    values: z.optional(names),
  }),
  100,
);
const term = only({ matchExpressions: z.optional(rules), matchFields: z.optional(rules) });
/** The same format as a pod's NodeAffinity. */
const addedAffinity = only({
  requiredDuringSchedulingIgnoredDuringExecution: z.optional(only({ nodeSelectorTerms: list(term, 100) })),
  preferredDuringSchedulingIgnoredDuringExecution: z.optional(
    list(only({ weight: whole(1, 100), preference: term }), 100),
  ),
}).check(meets((affinity) => Object.keys(affinity).length > 0, 'object'));

/** One plugin's entry in `pluginConfig`, with its arguments. */
const argsOf = <Name extends string, Shape extends z.core.$ZodShape>(name: Name, args: Shape) =>
  only({
    name: z.literal(name),
    args: z.optional(only({ apiVersion: z.optional(text()), kind: z.optional(z.literal(`${name}Args`)), ...args })),
  });

/** Source of names and ranges: kubernetes v1.32 kube-scheduler/config/v1/types_pluginargs.go and pkg/scheduler/apis/config/validation/validation_pluginargs.go. */
export const pluginArgs = [
  argsOf('NodeResourcesFit', {
    ignoredResources: z.optional(names),
    ignoredResourceGroups: z.optional(names),
    scoringStrategy: z.optional(scoringStrategy),
  }),
  argsOf('NodeResourcesBalancedAllocation', { resources: z.optional(resources) }),
  argsOf('PodTopologySpread', {
    defaultConstraints: z.optional(list(constraint, 100)),
    defaultingType: z.optional(z.enum(['System', 'List'])),
  }).check(
    refused(({ args: { defaultConstraints = [], defaultingType } = {} }) =>
      defaultingType !== 'List' && defaultConstraints.length > 0
        ? { at: ['args', 'defaultConstraints'], code: 'requires', limit: 'defaultingType: List' }
        : undefined,
    ),
  ),
  argsOf('InterPodAffinity', {
    hardPodAffinityWeight: z.optional(percent),
    ignorePreferredTermsOfExistingPods: z.optional(z.boolean()),
  }),
  argsOf('NodeAffinity', { addedAffinity: z.optional(addedAffinity) }),
  argsOf('DefaultPreemption', {
    minCandidateNodesPercentage: z.optional(percent),
    minCandidateNodesAbsolute: z.optional(whole(0, 1_000_000)),
  }),
  ...(
    [
      'SchedulingGates',
      'PrioritySort',
      'NodeUnschedulable',
      'NodeName',
      'TaintToleration',
      'NodePorts',
      'VolumeRestrictions',
      'NodeVolumeLimits',
      'VolumeBinding',
      'VolumeZone',
      'ImageLocality',
      'DefaultBinder',
    ] as const
  ).map((name) => argsOf(name, {})),
] as const;
