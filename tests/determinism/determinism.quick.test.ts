import { beforeAll, describe, expect, it } from 'vitest';
import { withDeterminismGuard } from '../harness/determinism-guard.ts';
import { digest, scenarios } from './scenarios.ts';

describe('determinism', () => {
  let hashes: readonly string[];
  beforeAll(() => void (hashes = scenarios.map((scenario) => withDeterminismGuard(() => digest(scenario)))));
  const lines = (): string => scenarios.map(({ name }, index) => `${hashes[index]}  ${name}\n`).join('');

  it('gives the recorded hash for every canonical scenario, under glass', async () => {
    await expect(lines()).toMatchFileSnapshot('hashes.txt');
  });

  it('gives the same hash twice in one process', () => {
    expect(scenarios.slice(0, 2).map((scenario) => digest(scenario))).toEqual(hashes.slice(0, 2));
  });

  it('gives another hash for another seed', () => {
    expect(digest({ ...scenarios[1], seed: 'another' })).not.toBe(hashes[1]);
  });
});
