import type { Failure, FailureOutcome, Finding, PendingPods, Range } from '../logic/types.ts';
import { obstaclesIn } from '../../../app/guide/status/obstacles.ts';
import { formatSpan, type Translate } from '../../../app/i18n/index.ts';
import type { Tone } from '../../../app/ui/index.ts';
import type { Report } from './drill.ts';
import { impactOf, totalsOf } from './impact.ts';

type T = Translate<'drill'>;

/** A result in words. The tone's icon repeats what the title says. */
export interface Label {
  readonly tone: Tone;
  readonly title: string;
  readonly details: readonly string[];
}

/** The last part of `namespace/name` or `namespace/Kind/name`. */
export const nameOf = (id: string): string => id.slice(id.lastIndexOf('/') + 1);
export const namespaceOf = (id: string): string => id.split('/')[0]!;

/** `Deployment shop/web` for `shop/Deployment/web`. */
export const objectLabel = (id: string): string => id.replace(/^(.*)\/(.*)\/(.*)$/, '$2 $1/$3');

export const failureLabel = (t: T, { kind, target }: Failure): string => t(`failure.${kind}`, { target });

const amount = (value: number, range: Range | undefined): string => (range ? range.join('–') : String(value));

export function serviceLabel(t: T, outcome: FailureOutcome, name: string): Label {
  const service = outcome.services[name];
  const impact = impactOf(service);
  if (!service || impact === 'none') return { tone: 'done', title: t('cell.none'), details: [] };
  const { before, least, after, afterRange, secondsWithout } = service;
  const values = { before, least, after: amount(after, afterRange) };
  const order = afterRange ? [t('cell.order')] : [];
  switch (impact) {
    case 'down': {
      const hasOperator = outcome.findings.some(
        ({ cause, services }) => cause === 'operator' && services.includes(name),
      );
      const end = hasOperator ? 'operator' : afterRange ? 'mayNotRecover' : outcome.capped ? 'capped' : 'noRecovery';
      return { tone: 'bad', title: t('cell.down'), details: [t(`cell.${end}`), t('cell.left', values), ...order] };
    }
    case 'outage': {
      const time = formatSpan(Math.max(1, secondsWithout) * 1_000_000);
      return {
        tone: 'bad',
        title: t('cell.down'),
        details: [t('cell.lasts', { time }), t('cell.then', values), ...order],
      };
    }
    case 'reduced':
      return { tone: 'wait', title: t('cell.reduced'), details: [t('cell.left', values), ...order] };
    case 'dip':
      return { tone: 'ok', title: t('cell.recovers'), details: [t('cell.dip', values)] };
  }
}

/** Says why pods aren't running. The scheduler's message is summarized, because it lists every node. */
export function pendingText(t: T, pods: PendingPods, findings: readonly Finding[] = []): string {
  const { workload, count, countRange, state, reason, message } = pods;
  const values = { name: nameOf(workload), count: countRange?.[1] ?? count, amount: amount(count, countRange) };
  if (reason) return `${t(`pending.${state}`, values)}: ${t(`notEvicted.${reason}`)}`;
  const reasons = state === 'unschedulable' ? obstaclesIn(message).map(({ what }) => what) : [];
  // The failed nodes have taints or are cordoned, which says nothing about why the other nodes don't fit.
  const telling = reasons.filter((what) => what !== 'taint' && what !== 'cordon');
  // The scheduler reports only the first filter that rejects a node, which can hide the volume.
  const isStranded =
    reasons.length > 0 && findings.some(({ cause, object }) => cause === 'zonal-volume' && object === workload);
  const why =
    (isStranded ? ['disk' as const] : telling.length > 0 ? telling : reasons)
      .map((what) => t(`obstacle.${what}`))
      .join(', ') || message;
  return t(`pending.${state}`, values) + (why && `: ${why}`);
}

/** Answers the drill's question, and claims nothing about failures that weren't tried. */
export function verdictOf(t: T, report: Report): Label {
  const { services, withOutage, outages, stuck, blocked, tried } = totalsOf(report);
  const isPartial = tried < report.rows.length;
  const details = [
    t(outages > 0 ? 'totals.outages' : 'totals.tried', { count: outages || tried, tried }),
    ...(stuck > 0 ? [t('totals.stuck', { count: stuck })] : []),
    ...(blocked > 0 ? [t('totals.blocked', { count: blocked })] : []),
  ];
  if (services === 0) return { tone: 'wait', title: t('verdict.noEndpoints'), details };
  if (withOutage > 0) {
    const key = services === 1 ? 'verdict.only' : isPartial ? 'verdict.atLeast' : 'verdict.outage';
    return { tone: 'bad', title: t(key, { count: withOutage, services }), details };
  }
  const tone = isPartial ? 'lost' : stuck + blocked > 0 ? 'wait' : 'ok';
  return { tone, title: t(isPartial ? 'verdict.noneYet' : 'verdict.none'), details };
}
