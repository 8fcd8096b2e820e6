import fc from 'fast-check';

/** Numbers from 0 up to 1, which depend only on the seed. */
export function randomNumbers(seed: number): () => number {
  const numbers = fc.sample(fc.nat(2 ** 30 - 1), { seed, numRuns: 4_096, unbiased: true });
  let index = 0;
  return () => numbers[index++ % numbers.length]! / 2 ** 30;
}
