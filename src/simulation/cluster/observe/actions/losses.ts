import type { LostPod } from '../../../../protocol/index.ts';

const MAX_LISTED = 12;

interface Exchange {
  lost: number;
  readonly created: string[];
}

/** The pods that an action has removed, and which new pod replaced which. */
export class Losses {
  private readonly pods: { readonly key: string; readonly node: string; readonly exchange?: Exchange }[] = [];
  private readonly exchanges = new Map<string, Exchange>();

  /** `workload` is set if it will replace the pod. */
  lose(key: string, node: string, workload: string | undefined): void {
    const exchange = workload === undefined ? undefined : (this.exchanges.get(workload) ?? { lost: 0, created: [] });
    if (exchange) this.exchanges.set(workload!, Object.assign(exchange, { lost: exchange.lost + 1 }));
    if (this.pods.length < MAX_LISTED) this.pods.push({ key, node, ...(exchange && { exchange }) });
  }

  create(key: string, workload: string): void {
    const created = this.exchanges.get(workload)?.created;
    if (created && created.length < 2) created.push(key);
  }

  list(): LostPod[] {
    return this.pods.map(({ key, node, exchange }) => {
      const [replacement] = exchange?.lost === 1 && exchange.created.length === 1 ? exchange.created : [];
      // A StatefulSet's new pod has the old one's name.
      return { key, node, ...(replacement !== undefined && replacement !== key && { replacement }) };
    });
  }
}
