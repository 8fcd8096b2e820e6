import { translate } from '../../../i18n/index.ts';
import { sharedPrefix } from '../../../kit/names/short-names.ts';
import type { World } from '../../../state/index.ts';
import { estimateWidth } from '../../drawing/measure.ts';
import type { Figure, Level } from '../../drawing/model.ts';
import { Sheet } from '../../drawing/sheet.ts';
import type { AppActions } from '../context.ts';
import { drawCalls, type Detail } from './draw.ts';
import { withLanes } from './arrange.ts';
import { widthNeeded } from './layout.ts';
import { fails, idOf, rowOf, touches, USERS, type CallGraph, type Card, type Link } from './model.ts';
import { ranksOf } from './ranks.ts';
import { waysFrom } from '../../../kit/traffic/call-order.ts';
import { sharedIn } from './shelves.ts';
import { cardSizes, sizes, type CardSize } from './sizes.ts';
import type { Focus } from './words.ts';

const MIN_PREFIX = 8;
/** A narrower room is drawn from top to bottom. */
const MIN_ACROSS = 480;
/** The most linked cards that are drawn large, and that leave room for their lines if each has two lines of text. */
const [MAX_LARGE, MAX_TWO_LINES] = [8, 18];
/** If a narrow room can't show every card, it shows at most this many. More would fit, but their lines would tangle. */
const MAX_NARROW = 11;

/** The subject, then the failures from their causes back to the users, and then the main ways from the users. */
function byImportance({ cards, edges, causes }: CallGraph, main: readonly Link[]): Card[] {
  const failing = edges.filter(fails);
  const causing = failing.filter((edge) => causes.includes(idOf(edge)) || causes.includes(edge.to));
  const trail = new Set(causing.flatMap(({ from, to }) => [to, from]));
  for (const key of trail) for (const { from, to } of failing) if (to === key) trail.add(from);
  const reached = new Set([USERS]);
  const callsOf = ({ to }: Link): number => main.filter(({ from }) => from === to).length;
  const busiestFirst = main.toSorted((a, b) => callsOf(b) - callsOf(a));
  // Each key that is added makes the loop go on.
  for (const _ of reached)
    reached.add(busiestFirst.find(({ from, to }) => reached.has(from) && !reached.has(to))?.to ?? USERS);
  const subjects = cards.filter((card) => rowOf(card)?.isSubject).map(({ key }) => key);
  const down = cards.filter((card) => rowOf(card)?.health === 'down').map(({ key }) => key);
  const linked = edges.flatMap(({ from, to }) => [from, to]);
  const keys = new Set([...subjects, ...trail, ...down, ...reached, ...linked, ...cards.map(({ key }) => key)]);
  return [...keys].flatMap((key) => cards.find((card) => card.key === key) ?? []);
}

/** First the cards get smaller, and then only the most important ones remain. */
export function callsFigure(graph: CallGraph, world: World, actions: AppActions, focus: Focus = {}): Figure {
  const { cards, edges } = graph;
  const shared = sharedIn(edges);
  const ranked = byImportance(graph, shared.main);
  const ranks = ranksOf(shared.main);
  const start = sharedPrefix(cards.flatMap((card) => rowOf(card)?.name ?? []));
  // People type these names into calls, so they're shortened only if that saves much and can't be misread.
  const isOnAll = cards.every(({ type, name }) => type === 'users' || type === 'router' || name.startsWith(start));
  const prefix = isOnAll && start.length >= MIN_PREFIX ? start : '';
  const way = waysFrom([USERS], shared.main).get(focus.highlighted);
  const traced = edges.filter((edge) => touches(edge, focus.highlighted) || way?.includes(edge));
  const context = { world, actions, graph, prefix, shared, focus, traced };
  const widthOf = (size: CardSize): number =>
    widthNeeded(withLanes(shared.main, ranks), cardSizes({ graph, prefix }, size, estimateWidth, 'x'));
  const level = (axis: Detail['axis'], size: CardSize, least = cards.length): Level => ({
    minWidth: axis === 'x' ? Math.max(MIN_ACROSS, widthOf(size)) : 0,
    counts: { least, most: cards.length },
    draw: (room, count) => {
      const painter = { ...context, sheet: new Sheet(room), t: translate('appView') };
      const most = count < cards.length && room.width < MIN_ACROSS ? Math.min(count, MAX_NARROW) : count;
      return drawCalls(painter, { axis, size, shown: cards.filter((card) => ranked.indexOf(card) < most) });
    },
  });
  const { huge, large, medium, small } = sizes;
  // In a small graph, a card of one line has room for its status.
  const line = ranks.size <= MAX_LARGE ? { ...sizes.line, minWidth: 108, width: 280 } : sizes.line;
  const levels = [
    ...(ranks.size <= MAX_LARGE ? [level('x', huge), level('x', large)] : []),
    ...[level('x', medium), level('x', small)],
    ...(ranks.size <= MAX_LARGE ? [level('y', large)] : []),
    ...(ranks.size <= MAX_TWO_LINES ? [level('y', medium), level('y', small)] : []),
    ...[level('x', line), level('y', line), level('x', small, 2), level('y', line, 2)],
  ];
  return { subject: rowOf(ranked[0])?.isSubject ? ranked[0]!.key : '', levels };
}
