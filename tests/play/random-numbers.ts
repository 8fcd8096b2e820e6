import * as fc from 'fast-check';

/** Numbers from 0 up to 1, which depend only on the seed. */
export async function randomNumbers(seed: number): Promise<() => number> {
  const numbers = await fc.sample(fc.noBias(fc.nat(2 ** 30 - 1)), { seed, numRuns: 4_096 });
  let index = 0;
  return () => numbers[index++ % numbers.length]! / 2 ** 30;
}
