// Runs before every test file. Freezes objects from the simulated etcd, so code that changes one fails at once.
Object.assign(globalThis, { __KUBEGLASS_FREEZE__: true });
