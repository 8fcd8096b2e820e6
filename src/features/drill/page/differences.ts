import type { Failure, FailureOutcome } from '../logic/types.ts';
import type { Translate } from '../../../app/i18n/index.ts';
import type { Report } from './drill.ts';
import { failureId, impactOf, isOutage, outcomesOf, stuckCount } from './impact.ts';
import { serviceLabel, type Label } from './labels.ts';

type T = Translate<'drill'>;

export interface Difference {
  readonly failure: Failure;
  /** A Service's name, or what else is compared. */
  readonly subject: string;
  readonly trend: 'worse' | 'better';
  readonly before: Label;
  readonly after: Label;
}

/** One result of a failure. A higher `harm` is worse. */
interface Measure {
  readonly harm: number;
  readonly label: Label;
}

/** A short dip is as good as no change. */
const HARM = { down: 4, outage: 3, reduced: 1, dip: 0, none: 0 } as const;

function measuresOf(t: T, outcome: FailureOutcome): Map<string, Measure> {
  const measures = new Map<string, Measure>();
  for (const [name, service] of Object.entries(outcome.services))
    measures.set(name, { harm: HARM[impactOf(service)], label: serviceLabel(t, outcome, name) });
  const add = (subject: string, harm: number, tone: Label['tone'], title: string) =>
    measures.set(subject, { harm, label: { tone: harm > 0 ? tone : 'ok', title, details: [] } });
  if (outcome.kind === 'drain')
    add(t('trial.drain'), outcome.blocked ? 2 : 0, 'bad', t(outcome.blocked ? 'trial.blocked' : 'trial.finishes'));
  const count = stuckCount(outcome);
  // Less than 1, so that Services come first.
  add(t('trial.pods'), count / (count + 1), 'wait', t('trial.stuck', { count }));
  return measures;
}

/** The results that got better or worse, with new outages first. A node that the change added counts only if it harms. */
export function differencesOf(t: T, report: Report, trial: Report): Difference[] {
  const earlier = new Map(outcomesOf(report).map((outcome) => [failureId(outcome), outcome]));
  const untried: Measure = { harm: 0, label: { tone: 'done', title: t('trial.newNode'), details: [] } };
  const all = outcomesOf(trial).flatMap((failure) => {
    const old = earlier.get(failureId(failure));
    const before = old && measuresOf(t, old);
    return [...measuresOf(t, failure)].flatMap(([subject, after]) => {
      const { harm, label } = before?.get(subject) ?? untried;
      if (harm === after.harm) return [];
      // A Service that has gained replicas can lose one and still be no worse off.
      const [was, is] = [old?.services[subject], failure.services[subject]];
      if (after.harm > harm && was && is && is.least > 0 && is.after >= was.after) return [];
      const trend = after.harm > harm ? 'worse' : 'better';
      const isNewOutage = trend === 'worse' && isOutage(impactOf(failure.services[subject]));
      const weight = isNewOutage ? Infinity : Math.max(harm, after.harm);
      return { failure, subject, trend, before: label, after: after.label, weight } as const;
    });
  });
  return all.sort((a, b) => Number(b.weight > a.weight) - Number(b.weight < a.weight));
}
