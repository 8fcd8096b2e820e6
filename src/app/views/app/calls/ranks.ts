import { USERS, type Link } from './model.ts';
import { callOrder, waysFrom } from '../../../kit/traffic/call-order.ts';

/** A workload with this many calls, such as a front end, stays near the users even if a detour also leads to it. */
const MANY_CALLS = 4;

/** Turns the last link of each such detour around. */
function withoutDetours(links: readonly Link[]): Link[] {
  const ways = waysFrom([USERS], links);
  const isDetour = ({ from, to }: Link): boolean =>
    ways.has(from) &&
    ways.get(from)!.length > ways.get(to)!.length &&
    links.filter((one) => one.from === to).length >= MANY_CALLS;
  return links.map((link) => (isDetour(link) ? { from: link.to, to: link.from } : link));
}

/** Gives each linked key a rank after those of its callers. Unlike dagre's rankers, it can keep ranks to what `fits`. */
export function ranksOf(all: readonly Link[], fits = (_keys: string[]): boolean => true): Map<string, number> {
  const links = withoutDetours(all);
  const order = callOrder(links, USERS);
  const forward = links.filter(({ from, to }) => order.indexOf(from) < order.indexOf(to));
  const callersOf = (key: string): string[] => forward.flatMap(({ from, to }) => (to === key ? from : []));
  const calleesOf = (key: string): string[] => forward.flatMap(({ from, to }) => (from === key ? to : []));
  const depths = new Map<string, number>();
  for (const key of order.toReversed())
    depths.set(key, Math.max(0, ...calleesOf(key).map((to) => depths.get(to)! + 1)));
  const ranks = new Map<string, number>(order.includes(USERS) ? [[USERS, 0]] : []);
  const isFull = (rank: number, key: string): boolean => {
    const keys = [...ranks.keys()].filter((one) => ranks.get(one) === rank);
    return keys.length > 0 && !fits([...keys, key]);
  };
  const rest = order.filter((key) => key !== USERS).sort((a, b) => depths.get(b)! - depths.get(a)!);
  for (const key of rest) {
    let rank = Math.max(0, ...callersOf(key).map((from) => ranks.get(from)! + 1));
    while (isFull(rank, key)) rank++;
    ranks.set(key, rank);
  }
  // A workload that nothing calls moves next to its callees.
  for (const key of rest.filter((one) => callersOf(one).length === 0 && depths.get(one)! > 0)) {
    let rank = Math.min(...calleesOf(key).map((to) => ranks.get(to)!)) - 1;
    while (rank > ranks.get(key)! && isFull(rank, key)) rank--;
    ranks.set(key, rank);
  }
  const used = [...new Set(ranks.values())].sort((a, b) => a - b);
  return new Map([...ranks].map(([key, rank]) => [key, used.indexOf(rank)]));
}
