import type { RequestCounts, ShopHealth, ShopsMoment } from '../../../../protocol/host/class-shops.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { APPS } from '../../logic/shops/rounds.ts';
import type { ShopReader } from './read-shops.ts';
import type { RoundRecord } from './record.ts';

/** A shop's health describes the requests that ended within this time. */
const WINDOW_US = 6 * SECOND_US;
const ROUTING_US = 3 * SECOND_US;
const NONE: RequestCounts = { answered: 0, failed: 0 };

const since = (now: RequestCounts, before = NONE): RequestCounts => ({
  answered: now.answered - before.answered,
  failed: now.failed - before.failed,
});

function healthOf(total: RequestCounts, { answered, failed }: RequestCounts): ShopHealth {
  if (total.answered + total.failed === 0) return 'starting';
  return answered === 0 ? 'down' : failed > 0 ? 'failing' : 'up';
}

/** Follows the shops' requests in one run of the cluster. */
export class ShopMonitor {
  private readonly recent: ShopsMoment[] = [];

  /** The latest moment, with the requests since each shop's first. */
  get latest(): ShopsMoment | undefined {
    return this.recent.at(-1);
  }

  /** Whether a shop's pods were Ready long enough ago for every node to route to them. */
  canServe(id: string): boolean {
    const pods = this.recent.findLast(({ atUs }) => atUs <= this.latest!.atUs - ROUTING_US)?.shops[id]?.pods ?? [];
    return APPS.every((app) => pods.some((pod) => pod.app === app && pod.state === 'ready'));
  }

  measure(reader: ShopReader, ids: readonly string[], atUs: number): ShopsMoment {
    const { recent } = this;
    while (recent.length > 1 && recent[1]!.atUs <= atUs - WINDOW_US) recent.shift();
    // In less than a second, even a healthy shop may answer nothing.
    const before = recent.find((moment) => moment.atUs <= atUs - SECOND_US);
    const shops = ids.map((id) => {
      const { total = NONE, lastSecond = NONE } = reader.requests(id) ?? {};
      const health = healthOf(total, before ? since(total, before.shops[id]) : lastSecond);
      return [id, { ...total, health, pods: reader.pods(id) }] as const;
    });
    recent.push({ atUs, nodes: reader.nodes(), shops: Object.fromEntries(shops) });
    return this.latest!;
  }
}

/** The same moment, with only the requests since the failure began. */
export const sinceFailure = (moment: ShopsMoment, { failure }: RoundRecord): ShopsMoment => ({
  ...moment,
  shops: Object.fromEntries(
    Object.entries(moment.shops).map(([id, shop]) => [id, { ...shop, ...since(shop, failure?.[id]?.requests) }]),
  ),
});
