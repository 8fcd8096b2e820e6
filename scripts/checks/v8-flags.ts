/** Node.js flags for a process that runs the simulation while other checks keep the other cores busy. */
export const v8Flags: readonly string[] = [
  // The simulation makes many short-lived objects. A larger young generation collects them less often.
  '--max-semi-space-size=64',
  // Helper threads would only wait for a core.
  '--single-threaded-gc',
];
