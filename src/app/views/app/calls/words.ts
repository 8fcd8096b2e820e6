// What the cards and edges say.
import { formatSpan, translate } from '../../../i18n/index.ts';
import type { Tone } from '../../../ui/index.ts';
import type { Painter } from '../context.ts';
import { describeRow } from '../draw-row.ts';
import type { Row } from '../model.ts';
import { fails, idOf, USERS, type CallGraph, type Card, type Edge } from './model.ts';
import type { Shared } from './shelves.ts';

/** The keys of the card that is selected, and of the one whose calls stand out: the one pointed at, or else that one. */
export interface Focus {
  readonly selected?: string | undefined;
  readonly highlighted?: string | undefined;
}

export interface GraphPainter extends Painter {
  readonly graph: CallGraph;
  /** What is left out at the start of names. */
  readonly prefix: string;
  readonly shared: Shared;
  readonly focus: Focus;
  /** The highlighted card's edges, and the shortest way to it from the users, unless it's shared. */
  readonly traced: readonly Edge[];
}

export interface Status {
  readonly tone: Tone;
  /** Longest first. */
  readonly texts: readonly string[];
}

const status = (tone: Tone, ...texts: string[]): Status => ({ tone, texts });

const nameOf = ({ graph, t }: GraphPainter, key: string): string =>
  key === USERS ? t('users') : graph.cards.find((card) => card.key === key)!.name;

/** Undefined for a workload whose pods are all Ready. */
function statusOfPods(painter: GraphPainter, row: Row): Status | undefined {
  const { t } = painter;
  const { kind, health, working, desired, cause, pods } = row;
  if (kind === 'Service')
    return health === 'fine'
      ? status('done', row.services[0]!.type)
      : status('bad', t('calls.emptyService'), t('calls.noPods'));
  const counts = [describeRow(painter, row), `${working}/${desired}`];
  if (health === 'down' || health === 'degraded') {
    const tone = health === 'down' ? 'bad' : 'wait';
    const pod = pods.find(({ state }) => state === 'bad') ?? pods.find((one) => one.status !== 'Running');
    const reason = pods.some(({ state }) => state === 'dead')
      ? t('noPower')
      : cause
        ? t(`cause.${cause}`)
        : pod?.status;
    if (reason === undefined) return status(tone, ...counts);
    return working > 0
      ? status(tone, `${counts[1]}, ${reason}`, t('working', { working, desired }), counts[1]!)
      : status(tone, reason);
  }
  if (kind.endsWith('Job')) return status('done', counts[0]!, kind);
  if (desired === 0) return status('done', t('calls.scaledToZero'), t('calls.noPods'));
  return working < desired ? status('done', ...counts) : undefined;
}

export function statusOf(painter: GraphPainter, card: Card): Status {
  const { t, graph, prefix } = painter;
  if (card.type === 'missing') return status('bad', t('calls.noService'), t('notFound'));
  if (card.type === 'router')
    return card.router.problem ? status('bad', translate('mechanism')(`entry.${card.router.problem}`)) : status('done');
  if (card.type !== 'row') return status('done', t('calls.outside'));
  const own = statusOfPods(painter, card.row);
  if (own) return own;
  const failing = graph.edges.find((edge) => edge.from === card.key && fails(edge));
  if (failing) {
    const name = nameOf(painter, failing.to).replace(prefix, '');
    const how = graph.causes.includes(idOf(failing)) ? 'unreached' : 'failing';
    return status('wait', t(`calls.${how}.long`, { name }), t(`calls.${how}.short`, { name }), t('calls.callFails'));
  }
  if (!graph.causes.includes(card.key)) return status('ok', 'Ready');
  const how = card.load?.waiting ? 'overloaded' : 'broken';
  return status('bad', t(`calls.${how}.long`), t(`calls.${how}.short`));
}

/** An edge's result, longest first. An idle edge has none. */
export function resultsOf({ t }: Painter, edge: Edge): string[] {
  const { state, outcome = 'ok', tookUs = 0 } = edge;
  if (state === 'idle') return [];
  if (outcome === 'ok') return [tookUs < 1_000 ? '<1 ms' : formatSpan(tookUs)];
  if (edge.policies && outcome === 'no-dns') return [t('calls.dnsBlocked'), t('calls.outcome.no-dns')];
  if (edge.policies) return [t('calls.blockedByPolicy'), t('calls.blocked')];
  if (edge.isWrongPort) return [t('calls.wrongPort')];
  const result = outcome === 'status' ? String(edge.status ?? t('calls.error')) : t(`calls.outcome.${outcome}`);
  return state === 'partial' ? [t('calls.some', { result }), result] : [result];
}

export function describeEdge(painter: GraphPainter, edge: Edge): string {
  const { t, graph } = painter;
  const [result = t('calls.idle')] = resultsOf(painter, edge);
  const policies = fails(edge) && edge.policies?.length ? ` (${edge.policies.join(', ')})` : '';
  return [
    `${edge.address && `${edge.address}, `}${result}${policies}.`,
    ...(graph.causes.includes(idOf(edge)) ? [`${t('calls.cause')}.`] : []),
    ...(edge.guessedFrom ? [t('calls.guess', { source: edge.guessedFrom })] : []),
  ].join(' ');
}

export const nameOfEdge = (painter: GraphPainter, { from, to }: Edge): string =>
  painter.t('calls.edge', { from: nameOf(painter, from), to: nameOf(painter, to) });
