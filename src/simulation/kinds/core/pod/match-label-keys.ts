import type { Affinity, PodAffinityTerm, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { deepEqual } from '../../../apimachinery/equality.ts';

type Labels = Readonly<Record<string, string>>;

interface Known {
  readonly labels: Labels;
  readonly spec: PodSpec;
}

const known = new WeakMap<PodSpec, Known>();

/**
 * Turns matchLabelKeys and mismatchLabelKeys in a new pod's (anti-)affinity into requirements on the pod's own label
 * values. Pods with the same template and labels share the result. Returns the same spec if there are no such keys.
 * Source: kubernetes v1.32 pkg/registry/core/pod/strategy.go, applyMatchLabelKeysAndMismatchLabelKeys.
 */
export function withMatchedLabels(spec: PodSpec, labels: Labels = {}): PodSpec {
  if (spec.affinity?.podAffinity === undefined && spec.affinity?.podAntiAffinity === undefined) return spec;
  const before = known.get(spec);
  if (before !== undefined && (before.labels === labels || deepEqual(before.labels, labels))) return before.spec;
  const affinity = matched(spec.affinity, labels);
  const made = affinity === spec.affinity ? spec : { ...spec, affinity };
  known.set(spec, { labels, spec: made });
  return made;
}

function matched(affinity: Affinity, labels: Labels): Affinity {
  let next = affinity;
  for (const side of ['podAffinity', 'podAntiAffinity'] as const) {
    const {
      requiredDuringSchedulingIgnoredDuringExecution: hard = [],
      preferredDuringSchedulingIgnoredDuringExecution: soft = [],
    } = affinity[side] ?? {};
    if (![...hard, ...soft.map(({ podAffinityTerm }) => podAffinityTerm)].some(hasKeys)) continue;
    const made = {
      ...affinity[side],
      ...(hard.length === 0
        ? {}
        : { requiredDuringSchedulingIgnoredDuringExecution: hard.map((term) => withKeys(term, labels)) }),
      ...(soft.length === 0
        ? {}
        : {
            preferredDuringSchedulingIgnoredDuringExecution: soft.map((one) => ({
              ...one,
              podAffinityTerm: withKeys(one.podAffinityTerm, labels),
            })),
          }),
    };
    next = { ...next, [side]: made };
  }
  return next;
}

/** A term without a selector matches nothing, so its keys are ignored. */
const hasKeys = (term: PodAffinityTerm | undefined): boolean =>
  term?.labelSelector != null && (term.matchLabelKeys?.length ?? 0) + (term.mismatchLabelKeys?.length ?? 0) > 0;

function withKeys(term: PodAffinityTerm, labels: Labels): PodAffinityTerm {
  if (!hasKeys(term)) return term;
  const requirements = (keys: readonly string[] | undefined, operator: string) =>
    (keys ?? []).filter((key) => labels[key] !== undefined).map((key) => ({ key, operator, values: [labels[key]] }));
  const matchExpressions = [
    ...(term.labelSelector?.matchExpressions ?? []),
    ...requirements(term.matchLabelKeys, 'In'),
    ...requirements(term.mismatchLabelKeys, 'NotIn'),
  ];
  return { ...term, labelSelector: { ...term.labelSelector, matchExpressions } };
}
