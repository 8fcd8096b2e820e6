import type { Amounts } from '../../../protocol/index.ts';

/**
 * A pod's requests and limits, or a node's total pod requests and allocatable resources, in millicores and bytes.
 * Undefined means no limit.
 */
export interface Bounds {
  readonly request: readonly [millicores: number, bytes: number];
  readonly limit: readonly [millicores: number | undefined, bytes: number | undefined];
}

export const boundsOf = (request: Amounts, limit: Partial<Amounts>): Bounds => ({
  request: [request.cpuMillicores, request.memoryBytes],
  limit: [limit.cpuMillicores, limit.memoryBytes],
});
