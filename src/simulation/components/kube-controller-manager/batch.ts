import { type Actor, type Process, runAll } from '../../engine/index.ts';

/**
 * Runs processes in batches of 1, 2, 4 and so on, stopping after the first batch with an error. Source: kubernetes
 * v1.32 pkg/controller/statefulset/stateful_set_control.go, slowStartBatch.
 */
export function* runInBatches<T>(self: Actor, processes: readonly Process<T>[]): Process<T[]> {
  const results: T[] = [];
  for (let size = 1; results.length < processes.length && results.every((result) => result === undefined); size *= 2) {
    results.push(...(yield* runAll(self, processes.slice(results.length, results.length + size))));
  }
  return results;
}

interface BatchResult {
  readonly successes: number;
  readonly error: string | undefined;
}

/**
 * Runs `act` `count` times in batches of 1, 2, 4 and so on, stopping after the first batch with a failure. A bad
 * template then costs one request instead of hundreds. `act` returns undefined or an error message. Source: kubernetes
 * v1.32 pkg/controller/replicaset/replica_set.go, slowStartBatch.
 */
export function* slowStartBatch(
  self: Actor,
  count: number,
  act: () => Process<string | undefined>,
): Process<BatchResult> {
  let successes = 0;
  let remaining = count;
  for (let size = 1; remaining > 0; size *= 2) {
    const batch = size < remaining ? size : remaining;
    const results = yield* runAll(self, Array.from({ length: batch }, act));
    const errors = results.filter((result) => result !== undefined);
    successes += batch - errors.length;
    if (errors.length > 0) return { successes, error: errors[0] };
    remaining -= batch;
  }
  return { successes, error: undefined };
}
