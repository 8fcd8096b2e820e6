import { expect } from 'vitest';

// Runs before every test file: what comes out of the simulated etcd is really frozen, so that a component that mutates shared state fails at once.
Object.assign(globalThis, { __KUBEGLASS_FREEZE__: true });

// Tests drive the simulation synchronously, so its lazy modules must be loaded. Loading takes a few seconds, so the
// few tests elsewhere that run the simulation import this file themselves.
if (
  /[\\/](src[\\/](simulation|hosts|session|protocol|features[\\/]\w+[\\/](logic|command|server|tests))|tests[\\/](?!architecture|browser)[\w-]+)[\\/]/.test(
    expect.getState().testPath ?? '',
  )
)
  await import('../../src/simulation/cluster/preload.ts');
