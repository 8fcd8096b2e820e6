import type { DrillPlan, FailureOutcome } from '../logic/types.ts';
import type { Broken } from './broken.ts';

/** The patterns of `--only` and `--ignore`. */
export interface Scope {
  readonly only: readonly string[];
  readonly ignore: readonly string[];
}

/** Whether NAME, NAMESPACE/NAME, KIND/NAME or NAMESPACE/KIND/NAME names the object. `*` stands for any text in a part. */
export function matches(pattern: string, id: string): boolean {
  const [namespace, kind, name] = id.split('/');
  const source = pattern.replace(/[^\w*/-]/g, '\\$&').replace(/\*+/g, '[^/]*');
  const expression = new RegExp(`^${source}$`, 'i');
  return [name!, `${namespace}/${name}`, `${kind}/${name}`, id].some((text) => expression.test(text));
}

export const isIgnored = ({ ignore }: Scope, id: string): boolean => ignore.some((pattern) => matches(pattern, id));

const includes = (scope: Scope, id: string): boolean =>
  !isIgnored(scope, id) && (scope.only.length === 0 || scope.only.some((pattern) => matches(pattern, id)));

/** A problem goes with the objects that cause it. `--only` also keeps one that breaks a chosen workload or its Service. */
export function concerns(scope: Scope, plan: DrillPlan, { object, rule, related = [], affects = [] }: Broken): boolean {
  const behind = (id: string): string[] =>
    Object.keys(plan.workloads).filter((one) => plan.workloads[one]!.includes(id.replace('/Service/', '/')));
  const causes = [object, ...related];
  const isChosen = [...causes, ...behind(object), ...affects].some((id) => includes(scope, id));
  return rule === 'unreadable' || (isChosen && !causes.some((id) => isIgnored(scope, id)));
}

const pick = <T>(record: Readonly<Record<string, T>>, keeps: (key: string) => boolean): Record<string, T> =>
  Object.fromEntries(Object.entries(record).filter(([key]) => keeps(key)));

/** A Service goes with its workloads. One that selects no pod stays, unless only some workloads are wanted. */
function serviceFilter(scope: Scope, { workloads }: DrillPlan): (name: string) => boolean {
  const servicesOf = (ids: readonly string[]) => new Set(ids.flatMap((id) => workloads[id]!));
  const ids = Object.keys(workloads);
  const [used, wanted] = [servicesOf(ids), servicesOf(ids.filter((id) => includes(scope, id)))];
  return (name) => wanted.has(name) || (!used.has(name) && scope.only.length === 0);
}

/** Leaves the other workloads out of the results. They still ran, and took up room. */
export function withinScope(scope: Scope, plan: DrillPlan, outcomes: readonly FailureOutcome[]) {
  const [has, hasService] = [(id: string) => includes(scope, id), serviceFilter(scope, plan)];
  const ofWorkloads = <T extends { readonly workload: string }>(all: readonly T[]): T[] =>
    all.filter(({ workload }) => has(workload));
  const ifAny = <T>(all: T[]): T[] | undefined => (all.length > 0 ? all : undefined);
  return {
    plan: {
      ...plan,
      workloads: pick(plan.workloads, has),
      services: pick(plan.services, hasService),
      notReady: ofWorkloads(plan.notReady),
      notTested: plan.notTested.filter(({ object }) => has(object)),
    },
    outcomes: outcomes.map((outcome) => ({
      ...outcome,
      workloads: pick(outcome.workloads, has),
      services: pick(outcome.services, hasService),
      pending: ofWorkloads(outcome.pending),
      dataLoss: ifAny(ofWorkloads(outcome.dataLoss ?? [])),
      secondNode: ifAny(ofWorkloads(outcome.secondNode ?? [])),
      findings: ofWorkloads(outcome.findings),
    })),
  };
}
