import { translate } from '../../../i18n/index.ts';
import { sharedPrefix } from '../../../kit/names/short-names.ts';
import type { World } from '../../../state/index.ts';
import type { Figure, Level } from '../../drawing/model.ts';
import { Sheet } from '../../drawing/sheet.ts';
import type { AppActions } from '../context.ts';
import { drawCalls, type Detail } from './draw.ts';
import { widthNeeded } from './layout.ts';
import { fails, idOf, rowOf, USERS, type CallGraph, type Card } from './model.ts';
import { ranksOf } from './ranks.ts';
import { sizes, type CardSize } from './sizes.ts';

const MIN_PREFIX = 8;
/** A narrower room is drawn from top to bottom. */
const MIN_ACROSS = 480;
/** The most linked cards that are drawn large, and that stay clear in tight rows. */
const [MAX_LARGE, MAX_IN_ROWS] = [12, 16];

/** The subject, then the failures from their causes back to the users, and then whatever is closest to the users. */
function byImportance({ cards, edges, causes }: CallGraph): Card[] {
  const failing = edges.filter(fails);
  const causing = failing.filter((edge) => causes.includes(idOf(edge)) || causes.includes(edge.to));
  const trail = new Set(causing.flatMap(({ from, to }) => [to, from]));
  for (const key of trail) for (const { from, to } of failing) if (to === key) trail.add(from);
  const reached = new Set([USERS]);
  for (const key of reached) for (const { from, to } of edges) if (from === key) reached.add(to);
  const subjects = cards.filter((card) => rowOf(card)?.isSubject).map(({ key }) => key);
  const down = cards.filter((card) => rowOf(card)?.health === 'down').map(({ key }) => key);
  const linked = edges.flatMap(({ from, to }) => [from, to]);
  const keys = new Set([...subjects, ...trail, ...down, ...reached, ...linked, ...cards.map(({ key }) => key)]);
  return [...keys].flatMap((key) => cards.find((card) => card.key === key) ?? []);
}

/** First the cards get smaller, and then only the most important ones remain. */
export function callsFigure(graph: CallGraph, world: World, actions: AppActions): Figure {
  const { cards, edges } = graph;
  const ranked = byImportance(graph);
  const ranks = ranksOf(edges);
  const shared = sharedPrefix(cards.flatMap((card) => rowOf(card)?.name ?? []));
  // People type these names into calls, so they're shortened only if that saves much and can't be misread.
  const isOnAll = cards.every(({ type, name }) => type === 'users' || type === 'router' || name.startsWith(shared));
  const prefix = isOnAll && shared.length >= MIN_PREFIX ? shared : '';
  const level = (axis: Detail['axis'], size: CardSize, least = cards.length): Level => ({
    minWidth: axis === 'x' ? Math.max(MIN_ACROSS, widthNeeded(ranks, size)) : 0,
    counts: { least, most: cards.length },
    draw: (room, count) => {
      const painter = { sheet: new Sheet(room), t: translate('appView'), world, actions, graph, prefix };
      return drawCalls(painter, { axis, size, shown: cards.filter((card) => ranked.indexOf(card) < count) });
    },
  });
  const { huge, large, medium, small, line } = sizes;
  const levels = [
    ...(ranks.size <= MAX_LARGE ? [level('x', huge), level('x', large)] : []),
    ...[level('x', medium), level('x', small), level('y', medium)],
    level('x', line),
    ...(ranks.size <= MAX_IN_ROWS ? [level('y', small), level('y', line)] : []),
    ...[level('x', small, 2), level('y', line, 2)],
  ];
  return { subject: rowOf(ranked[0])?.isSubject ? ranked[0]!.key : '', levels };
}
