/** Node.js flags for a process that runs the simulation while other checks keep the other cores busy. */
export const v8Flags: readonly string[] = [
  // The simulation makes many short-lived objects. A larger young generation collects them less often.
  '--max-semi-space-size=64',
  // Helper threads would only wait for a core.
  '--single-threaded-gc',
  // Node.js 20 optimizes thousands of functions that never repay it, so wait about nine times as long. Later versions
  // have a cheaper compiler for those, and reject the flag.
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=600000'] : []),
];
