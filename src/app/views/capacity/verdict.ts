import { nodeNameOf } from '../../../read-cluster/pods.ts';
import { parseReason } from '../../../read-cluster/scheduler-message.ts';
import { messagesOf, translate } from '../../i18n/index.ts';
import { sum } from '../../kit/look/geometry.ts';
import type { Tone } from '../../ui/index.ts';
import type { Bin, Capacity } from './facts.ts';
import { amountText } from './resources.ts';

export interface ScorePart {
  readonly label: string;
  readonly points: number;
  /** The most that the plugin can give. */
  readonly most: number;
  /** The difference between the nodes with the most and the fewest points. */
  readonly spread: number;
}

/** What the scheduler makes of one node for the subject. */
export interface FitVerdict {
  readonly tone: Tone;
  readonly headline: string;
  /** Why it was filtered out, or '' if it fits. */
  readonly reason: string;
  /** The scheduler's own words, or the whole sum of the score. */
  readonly detail: string;
  readonly fits: boolean;
  /** Whether it was filtered out for having too little of the resource that is drawn. */
  readonly isFull: boolean;
  /** Whether it got past the node's taints. */
  readonly tolerates: boolean;
  /** The parts of the score in which the nodes differ, in the scheduler's order. */
  readonly parts: readonly ScorePart[];
  /** Whether no node has a higher score. */
  readonly isBest?: boolean;
  /** The score, if the node got one. */
  readonly total?: number | undefined;
}

const signed = (points: number): string => (points < 0 ? `−${-points}` : `+${points}`);

/** Says once what all the nodes have in common, so that each score adds up. Empty if there is nothing to add up. */
export function sharedPointsNote(verdicts: readonly FitVerdict[]): string {
  const { total = 0, parts = [] } = verdicts.find((one) => one.parts.length > 0) ?? {};
  const points = total - sum(parts.map((part) => part.points));
  return points > 0 ? translate('capacity')('sharedPoints', { points }) : '';
}

/** What a plugin's filter or score means, in words. Undefined for a plugin that has none. */
const wordsFor = (kind: 'filter' | 'score', plugin: string): string | undefined =>
  (messagesOf('capacity')?.[kind] as Readonly<Record<string, string>> | undefined)?.[plugin];

export function verdictOf({ subject, resource, bins }: Capacity, bin: Bin): FitVerdict | undefined {
  const decision = subject?.decision;
  const at = decision?.nodes.indexOf(bin.name) ?? -1;
  if (!subject || !decision || at < 0) return undefined;
  const t = translate('capacity');
  const refusal = decision.verdicts[at];
  const isHome = !subject.isLifted && nodeNameOf(subject.pod) === bin.name;
  if (refusal) {
    const { plugin, reasons } = refusal;
    const isFull = reasons.some((text) => parseReason(text).resource === resource);
    const own = bin.blocks.some(({ pod }) => pod === subject.pod) ? subject.request : 0;
    const free = amountText(Math.max(0, bin.allocatable - bin.requested + own), resource);
    const filter = reasons[0]?.includes('missing required label') ? 'topologyKey' : plugin;
    const why =
      wordsFor('filter', parseReason(reasons[0]).kind === 'antiAffinity' ? 'antiAffinity' : filter) ??
      reasons.join(', ');
    const isNominated = decision.nominatedNode === bin.name;
    return {
      tone: isNominated || isHome ? 'wait' : 'bad',
      headline: t(isHome ? 'stays' : isNominated ? 'preempts' : plugin === 'NodeResourcesFit' ? 'filtered' : 'keptOut'),
      reason: isFull ? t('needs', { request: amountText(subject.request, resource), free }) : why,
      detail: `${plugin}: ${reasons.join(', ')}`,
      fits: false,
      isFull,
      tolerates: !/^(TaintToleration|NodeUnschedulable|NodeName)$/.test(plugin),
      parts: [],
    };
  }
  const spread = (values: readonly (number | null)[]): number => {
    const known = values.filter((value) => value !== null);
    return Math.max(...known) - Math.min(...known);
  };
  const total = decision.totals[at] ?? undefined;
  const [best = 0, second = 0] = decision.totals.map((one) => one ?? 0).sort((a, b) => b - a);
  const isBest = total === undefined || total === best;
  const rival = total === best && best > second ? decision.totals.indexOf(second) : -1;
  const all = decision.scores.map(({ plugin, weight, weighted }) => ({
    label: wordsFor('score', plugin) ?? plugin,
    points: weighted[at] ?? 0,
    most: 100 * weight,
    lead: rival < 0 ? 0 : (weighted[at] ?? 0) - (weighted[rival] ?? 0),
    spread: spread(weighted),
  }));
  const addition = `${all.map(({ label, points }) => `${label} ${points}`).join(' + ')} = ${total}`;
  const leads = all.filter(({ lead }) => lead !== 0).map(({ label, lead }) => `${label} ${signed(lead)}`);
  const comparison = rival < 0 ? '' : `. ${t('ahead', { node: decision.nodes[rival]!, leads: leads.join(', ') })}`;
  const rank = !isBest ? 'fits' : decision.tied > 1 ? 'tied' : 'best';
  return {
    tone: isHome || (isBest && subject.isLifted) ? 'ok' : 'done',
    headline: t(isHome ? 'placed' : total !== undefined ? rank : bins.length > 1 ? 'onlyFit' : 'fits'),
    reason: '',
    detail: total === undefined ? t('notScored') : addition + comparison,
    fits: true,
    isFull: false,
    tolerates: true,
    parts: all.filter((part) => part.spread > 0),
    isBest,
    total,
  };
}
