import type { Actor } from './actor.ts';
import { Future } from './future.ts';
import type { Process } from './process.ts';

/** Runs processes concurrently and returns their results in order. */
export function* runAll<T>(self: Actor, processes: readonly Process<T>[]): Process<T[]> {
  if (processes.length === 1) return [yield* processes[0]];
  const results = new Array<T>(processes.length);
  const done = new Future<true>();
  let left = processes.length;
  processes.forEach((process, index) => {
    self.spawn(process).onDone = (value) => {
      results[index] = value as T;
      if (--left === 0) done.resolve(true);
    };
  });
  if (left > 0) yield done;
  return results;
}
