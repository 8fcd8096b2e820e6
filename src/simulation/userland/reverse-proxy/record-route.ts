import type { ProxyRoute, RouteRule } from '../../../protocol/insides/packets.ts';
import type { PacketRequest } from '../../contracts/programs.ts';

const MAX_RULES = 6;

/** Records which rule a request matched, for observers. */
export function recordRoute({ trail }: PacketRequest, route: ProxyRoute): void {
  Object.assign(trail?.hops.at(-1) ?? {}, { route });
}

/** Keeps the first few rules, and always the one that matched. */
export function routeAmong(
  kind: ProxyRoute['kind'],
  all: readonly RouteRule[],
  match: RouteRule | undefined,
): ProxyRoute {
  const rules = all.slice(0, MAX_RULES);
  if (match && !rules.includes(match)) rules[MAX_RULES - 1] = match;
  return { kind, rules, count: all.length, matched: match ? rules.indexOf(match) : -1 };
}
