/** What a program can yield: a sleep in µs, or anything that the engine can wait on. */
export type ProgramWait =
  | number
  | { readonly ready: boolean; readonly value: unknown; subscribe(task: never): void; unsubscribe(task: never): void };

/** How a program uses its container's CPU time and memory. */
export interface ProgramAccount {
  /**
   * Yield the result to compute until the program has had `cpuUs` of CPU time, which may be Infinity. It wants
   * `millicores` meanwhile, by default one core, and takes longer under a limit or on a busy node.
   */
  readonly compute: (cpuUs: number, millicores?: number) => ProgramWait;
  /** Queues a request's CPU time behind the container's other requests, and returns the µs until it's done. */
  readonly work: (cpuUs: number) => number;
  /**
   * Like `compute`, for a server's start. What the container has computed so far counts toward `cpuUs`. Returns
   * undefined if this isn't the start of a container, or if starting costs nothing here.
   */
  readonly startServer?: (cpuUs: number) => ProgramWait | undefined;
  /** Sets how much memory the program uses beyond its initial amount. */
  readonly useMemory: (bytes: number) => void;
  /** Returns a `useMemory` for another process, whose memory adds to this one's. */
  readonly allocate: () => (bytes: number) => void;
}
