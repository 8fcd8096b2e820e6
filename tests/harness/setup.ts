// Runs before every test file.
import * as fc from 'fast-check';

// Freezes objects from the simulated etcd, so code that changes one fails at once.
Object.assign(globalThis, { __KUBEGLASS_FREEZE__: true });

// A property test without a seed of its own tries the same cases in every run.
fc.configureGlobal({ seed: 1 });
