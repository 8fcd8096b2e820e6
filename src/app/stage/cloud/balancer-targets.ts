import type { CloudInspection } from '../../../protocol/index.ts';
import { bottomOf, centerOf, type Rect } from '../../kit/look/geometry.ts';

type Cards = Readonly<Record<'nodes' | 'services' | 'entries', ReadonlyMap<string, Rect>>>;

/** The vertical lines from a lone load balancer to its healthy nodes. No line crosses a Service or another node. */
export function balancerTargets({ nodes, services, entries }: Cards, balancers: CloudInspection['list']) {
  if (services.size > 0 || entries.size !== 1) return [];
  const lowest = Math.max(...[...nodes.values()].map(bottomOf));
  return balancers.flatMap(({ service, address, healthy }) => {
    const key = `services/${service}`;
    const from = entries.get(key);
    if (!from || !address) return [];
    return [...nodes]
      .filter(([node, card]) => healthy.includes(node) && bottomOf(card) === lowest)
      .map(([node, card]) => ({ service: key, node, x: centerOf(card).x, top: lowest, bottom: from.y }));
  });
}
