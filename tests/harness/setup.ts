// Runs before every test file.
import * as fc from 'fast-check';
import { afterAll } from 'vitest';

// Freezes objects from the simulated etcd, so code that changes one fails at once.
Object.assign(globalThis, { __KUBEGLASS_FREEZE__: true });

// A property test without a seed of its own tries the same cases in every run.
fc.configureGlobal({ seed: 1 });

// For scripts/checks/vitest-reporter.ts. It includes the file's imports, but not the processes that the file starts.
const cpuAtStart = process.cpuUsage();
afterAll(({}, file) => {
  const { user, system } = process.cpuUsage(cpuAtStart);
  Object.assign(file.meta, { cpuMs: (user + system) / 1_000 });
});
