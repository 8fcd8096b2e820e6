import { compareStrings, sortedEntries } from '../../../apimachinery/equality.ts';
import { selectorFromLabelSelector } from '../../../apimachinery/labels.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Process } from '../../../engine/index.ts';
import type { Session } from '../session.ts';
import type { Describer } from './describer.ts';
import { describeEvents } from './events.ts';
import type { Lines } from './lines.ts';

interface Limit {
  readonly type: string;
  readonly [field: string]: Readonly<Record<string, string>> | string | undefined;
}

const fields = ['min', 'max', 'defaultRequest', 'default', 'maxLimitRequestRatio'] as const;

/** Source: kubectl describe, describeLimitRange. */
export function* describeLimitRange(_session: Session, object: KubeObject, lines: Lines): Process<void> {
  lines.line(`Name:\t${object.metadata.name}`);
  lines.line(`Namespace:\t${object.metadata.namespace}`);
  lines.line('Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio');
  lines.line('----\t--------\t---\t---\t---------------\t-------------\t-----------------------');
  for (const row of limitRows(object)) lines.line(row);
}

/** One line of cells for each type and resource. */
export function limitRows({ spec }: KubeObject): string[] {
  return ((spec.limits ?? []) as readonly Limit[]).flatMap((limit) => {
    const lists = fields.map((field) => (limit[field] ?? {}) as Readonly<Record<string, string>>);
    const names = [...new Set(lists.flatMap((list) => Object.keys(list)))].sort(compareStrings);
    return names.map((name) => [limit.type, name, ...lists.map((list) => list[name] ?? '-')].join('\t'));
  });
}

/** Source: kubectl describe, describePodDisruptionBudgetV1. */
export const describeBudget: Describer = function* (session, object, lines, { showEvents }) {
  const { metadata, spec, status = {} } = object;
  lines.line(`Name:\t${metadata.name}`);
  lines.line(`Namespace:\t${metadata.namespace}`);
  if (spec.minAvailable !== undefined) lines.line(`Min available:\t${spec.minAvailable}`);
  else if (spec.maxUnavailable !== undefined) lines.line(`Max unavailable:\t${spec.maxUnavailable}`);
  lines.line(`Selector:\t${spec.selector ? selectorFromLabelSelector(spec.selector).toString() : '<unset>'}`);
  lines.line('Status:');
  lines.line(`    Allowed disruptions:\t${status.disruptionsAllowed ?? 0}`);
  lines.line(`    Current:\t${status.currentHealthy ?? 0}`);
  lines.line(`    Desired:\t${status.desiredHealthy ?? 0}`);
  lines.line(`    Total:\t${status.expectedPods ?? 0}`);
  if (showEvents) yield* describeEvents(session, object, lines);
};

/** Source: kubectl describe, describePriorityClass. */
export const describePriorityClass: Describer = function* (session, object, lines, { showEvents }) {
  lines.line(`Name:\t${object.metadata.name}`);
  lines.line(`Value:\t${object.value}`);
  lines.line(`GlobalDefault:\t${Boolean(object.globalDefault)}`);
  lines.line(`PreemptionPolicy:\t${object.preemptionPolicy}`);
  lines.line(`Description:\t${object.description ?? ''}`);
  const annotations = sortedEntries(object.metadata.annotations).map(([key, value]) => `${key}=${value}`);
  lines.line(`Annotations:\t${annotations.join(',') || '<none>'}`);
  if (showEvents) yield* describeEvents(session, object, lines);
};
