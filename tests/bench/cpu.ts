/** CPU seconds (user and system) that `work` takes in this process. */
export function cpuSeconds(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}

/** Heap in use after a collection, in MB. Needs `--expose-gc`. */
export function heapMegabytes(): number {
  (globalThis as { gc?: () => void }).gc?.();
  return process.memoryUsage().heapUsed / 1e6;
}

export function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[values.length >> 1];
}

/** An `--import` that makes a command print the CPU time of all its threads. */
export const REPORT = 'data:text/javascript,process.on("exit", () => console.log(JSON.stringify(process.cpuUsage())))';
