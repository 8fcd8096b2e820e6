import type { RoundId, ShopPod, ShopSettings } from '../../../../protocol/host/class-shops.ts';
import { POD_CPU, ROUNDS, SHOP_PORT } from './rounds.ts';

export const PROBE = { tcpSocket: { port: SHOP_PORT }, periodSeconds: 3 };

function probeLine(field: string, isOn: boolean): string {
  const patch = { spec: { template: { spec: { containers: [{ name: 'shop', [field]: isOn ? PROBE : null }] } } } };
  return `kubectl patch deployment shop -p '${JSON.stringify(patch)}'`;
}

/** The kubectl commands that make these changes to a shop, in its namespace. */
export const linesFor = ({ cart, shop, cpu, liveness, readiness, autoscaler }: Partial<ShopSettings>): string[] =>
  [
    cart !== undefined && `kubectl scale deployment cart --replicas=${cart}`,
    shop !== undefined && `kubectl scale deployment shop --replicas=${shop}`,
    cpu !== undefined && `kubectl set resources deployment shop --requests=cpu=${cpu}m --limits=cpu=${cpu}m`,
    liveness !== undefined && probeLine('livenessProbe', liveness),
    readiness !== undefined && probeLine('readinessProbe', readiness),
    autoscaler === true && 'kubectl autoscale deployment shop --min=1 --max=5 --cpu=60%',
    autoscaler === false && 'kubectl delete hpa --all',
  ].filter((line) => line !== false);

/** What pods use of the quota. `cpu` is in millicores. */
export const usageOf = (pods: readonly ShopPod[]) => ({
  pods: pods.length,
  cpu: pods.reduce((sum, { cpu }) => sum + cpu, 0),
});

/** The part of the quota that a change would exceed. A change toward the quota is always allowed. */
export function exceededBy(round: RoundId, now: ShopSettings, change: Partial<ShopSettings>, pods: readonly ShopPod[]) {
  const other = usageOf(pods.filter(({ app }) => app === 'other'));
  const cartCpu = pods.find(({ app }) => app === 'cart')?.cpu ?? POD_CPU;
  const demandOf = ({ shop, cart, cpu }: ShopSettings) => ({
    pods: shop + cart + other.pods,
    cpu: shop * cpu + cart * cartCpu + other.cpu,
  });
  const [before, after] = [demandOf(now), demandOf({ ...now, ...change })];
  const { quota } = ROUNDS[round];
  return (['pods', 'cpu'] as const).find((part) => after[part] > Math.max(before[part], quota[part] ?? Infinity));
}
