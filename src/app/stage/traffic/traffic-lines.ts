// The lines between the users, the entries and the Services. None crosses a card that its requests don't pass through.
import { bottomOf, centerOf, clamp, rightOf, type Point, type Rect } from '../../kit/look/geometry.ts';
import { BYPASS_WIDTH, type Traffic } from '../layout/traffic.ts';

/** The least distance between a line's end and a corner of its card. */
export const INSET = 12;
/** The distance between a line and a card that it runs along. */
const CLEARANCE = 3;

const onCard = (x: number, card: Rect): number => clamp(x, card.x + INSET, rightOf(card) - INSET);

/** The line from a card up to another, at `x` or else through the nearest gap in the rows between them. */
function lineUp(
  { services, entries, moreServices, moreEntries }: Traffic,
  from: Rect,
  to: Rect,
  x: number,
): readonly Point[] {
  const cards = [
    ...services.values(),
    ...entries.values(),
    ...[moreServices, moreEntries].flatMap((more) => more?.rect ?? []),
  ];
  const between = cards.filter(({ y }) => y > to.y && y < from.y);
  const isFree = (at: number): boolean =>
    between.every((card) => at <= card.x - CLEARANCE || at >= rightOf(card) + CLEARANCE);
  const gaps = between.map((card) => card.x - CLEARANCE).sort((a, b) => Math.abs(a - x) - Math.abs(b - x));
  const lane = [x, BYPASS_WIDTH / 2, ...gaps].find(isFree)!;
  const [start, end] = [onCard(lane, from), onCard(lane, to)];
  const [low, high] = [from.y - CLEARANCE, bottomOf(to) + CLEARANCE];
  return [
    { x: start, y: from.y },
    { x: start, y: low },
    { x: lane, y: low },
    { x: lane, y: high },
    { x: end, y: high },
    { x: end, y: bottomOf(to) },
  ];
}

/** The x coordinate between a card's name and its status. */
const clearOfText = ({ x, width }: Rect): number => Math.round(x + width * (width > 600 ? 0.62 : 0.5));

/** The line from the users to an entry or a Service. */
export function usersLine(traffic: Traffic, users: Rect, card: Rect): readonly Point[] {
  if (users.y === card.y) return [users.x, rightOf(card)].map((x) => ({ x, y: centerOf(users).y }));
  return lineUp(
    traffic,
    users,
    card,
    Math.abs(card.x - users.x) < INSET ? users.x + BYPASS_WIDTH / 2 : clearOfText(card),
  );
}

/** The line from an entry up to a Service. It is straight if one is directly above the other. */
export function entryLine(traffic: Traffic, entry: Rect, service: Rect): readonly Point[] {
  const [left, right] = [Math.max(entry.x, service.x), Math.min(rightOf(entry), rightOf(service))];
  if (right - left < 2 * INSET) return usersLine(traffic, entry, service);
  // At the edge of the cloud's frame, it continues the users' line.
  return lineUp(traffic, entry, service, left > 0 && left < INSET ? BYPASS_WIDTH / 2 : Math.round((left + right) / 2));
}
