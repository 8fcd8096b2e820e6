import { bytesQuantity, canonicalQuantity, value } from '../../../apimachinery/quantity.ts';
import type { PodUsage } from './pod-usage.ts';
import type { Observations, Starved, Threshold } from './thresholds.ts';

/** Memory and disk usage are counted in pages. */
const PAGE = 4_096;

/**
 * Builds the message for a node-pressure eviction. Source: kubernetes v1.32 pkg/kubelet/eviction/helpers.go,
 * evictionMessage.
 */
export function pressureMessage(
  resource: Starved,
  met: readonly Threshold[],
  observations: Observations,
  { worker, containers }: PodUsage,
): string {
  let message = `The node was low on resource: ${resource}. `;
  const threshold = met.find((candidate) => candidate.resource === resource);
  if (threshold) {
    const { capacity, available } = observations[threshold.signal];
    message += `Threshold quantity: ${bytesQuantity(threshold.quantity(capacity))}, available: ${bytesQuantity(available - (available % PAGE))}. `;
  }
  const specs = [...(worker.pod.spec!.initContainers ?? []), ...worker.pod.spec!.containers];
  for (const container of containers) {
    const request = specs.find(({ name }) => name === container.name)?.resources?.requests?.[resource] ?? '0';
    const used = resource === 'memory' ? container.memory : container.storage;
    if (used > value(request))
      message += `Container ${container.name} was using ${bytesQuantity(used)}, request is ${canonicalQuantity(request)}, has larger consumption of ${resource}. `;
  }
  return message;
}
