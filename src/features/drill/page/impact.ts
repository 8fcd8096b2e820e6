import type { Failure, FailureOutcome, ServiceOutcome } from '../logic/types.ts';
import type { Report, Row } from './drill.ts';

/**
 * What a failure does to a Service, worst first. `down`: an outage that doesn't end. `outage`: one that ends.
 * `reduced`: fewer endpoints for good. `dip`: fewer endpoints for a while.
 */
const IMPACTS = ['down', 'outage', 'reduced', 'dip', 'none'] as const;
export type Impact = (typeof IMPACTS)[number];

export function impactOf(service: ServiceOutcome | undefined): Impact {
  if (!service || service.before === 0) return 'none';
  const { before, least, after } = service;
  if (after === 0) return 'down';
  if (least === 0) return 'outage';
  return after < before ? 'reduced' : least < before ? 'dip' : 'none';
}

export const isOutage = (impact: Impact): boolean => impact === 'down' || impact === 'outage';

export const failureId = ({ kind, target }: Failure): string => `${kind} ${target}`;

export const outcomesOf = ({ rows }: Report): FailureOutcome[] => rows.flatMap(({ outcome }) => outcome ?? []);

export const stuckCount = ({ pending }: FailureOutcome): number => pending.reduce((sum, { count }) => sum + count, 0);

/** How many of the outcomes have each impact, worst first. */
function tally(services: readonly (ServiceOutcome | undefined)[]): number[] {
  const impacts = services.map(impactOf);
  return IMPACTS.slice(0, -1).map((impact) => impacts.filter((other) => other === impact).length);
}

/** Sorts by lists of numbers, highest first, and leaves out the items that have only zeros. */
function worstFirst<T>(items: readonly T[], scoreOf: (item: T) => readonly number[]): T[] {
  return items
    .map((item) => ({ item, score: scoreOf(item) }))
    .filter(({ score }) => score.some(Boolean))
    .sort((a, b) => a.score.map((value, index) => b.score[index]! - value).find(Boolean) ?? 0)
    .map(({ item }) => item);
}

/** The Services that any of the failures affects, worst first. */
export function affectedServices(outcomes: readonly FailureOutcome[]): string[] {
  const names = new Set(outcomes.flatMap(({ services }) => Object.keys(services)));
  return worstFirst([...names].sort(), (name) => tally(outcomes.map(({ services }) => services[name])));
}

/** The rows with a crash, an outage or a lasting effect, worst first. With `service`, only what happens to that one. */
export function notableRows(rows: readonly Row[], service?: string): Row[] {
  return worstFirst(rows, ({ outcome, crash }) => {
    if (!outcome) return [Number(Boolean(crash)), 0, 0, 0, 0, 0, 0];
    const [down, outage, reduced] = tally(service ? [outcome.services[service]] : Object.values(outcome.services));
    const [blocked, stuck] = service ? [0, 0] : [Number(Boolean(outcome.blocked)), stuckCount(outcome)];
    return [0, down!, outage!, blocked, reduced!, stuck, Number(outcome.capped ?? false)];
  });
}

export interface Totals {
  /** Services that had a ready endpoint before the failures. */
  readonly services: number;
  readonly withOutage: number;
  /** Failures that cause an outage, that leave pods not running, and drains that never finish. */
  readonly outages: number;
  readonly stuck: number;
  readonly blocked: number;
  readonly tried: number;
}

export function totalsOf(report: Report): Totals {
  const outcomes = outcomesOf(report);
  const out = outcomes.map(({ services }) =>
    Object.keys(services).filter((name) => isOutage(impactOf(services[name]))),
  );
  return {
    services: Object.values(report.plan?.services ?? {}).filter(Boolean).length,
    withOutage: new Set(out.flat()).size,
    outages: out.filter((names) => names.length > 0).length,
    stuck: outcomes.filter(stuckCount).length,
    blocked: outcomes.filter(({ blocked }) => blocked).length,
    tried: outcomes.length,
  };
}
