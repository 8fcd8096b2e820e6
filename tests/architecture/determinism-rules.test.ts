import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { repository } from './sources.ts';

test('the simulation and the protocol compile without DOM or Node.js types', () => {
  const { compilerOptions, include } = JSON.parse(readFileSync(join(repository, 'tsconfig/core.json'), 'utf8'));
  expect(include).toEqual(expect.arrayContaining(['../src/simulation', '../src/protocol']));
  expect(compilerOptions.lib).toEqual(['ES2023']);
  expect(compilerOptions.types).toEqual([]);
});

describe('the runtime guard', () => {
  test('real time and random numbers throw while the simulation runs, and work again afterward', async () => {
    const { withDeterminismGuard } = await import('../harness/determinism-guard.ts');
    expect(() => withDeterminismGuard(() => Date.now())).toThrow(/clock\.nowUs/);
    expect(() => withDeterminismGuard(() => Math.random())).toThrow(/random\.stream/);
    expect(withDeterminismGuard(() => 7)).toBe(7);
    expect(Date.now()).toBeGreaterThan(0);
    expect(Math.random()).toBeLessThan(1);
  });
});
