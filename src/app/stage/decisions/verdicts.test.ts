import { expect, test } from 'vitest';
import { verdictsOf } from './verdicts.ts';

function chosenWith(resources: readonly number[], spread: readonly number[]) {
  const scores = Object.entries({ NodeResourcesFit: resources, PodTopologySpread: spread }).map(
    ([plugin, weighted]) => ({ plugin, weight: 1, raw: weighted, normalized: weighted, weighted }),
  );
  const totals = resources.map((score, index) => score + spread[index]!);
  return verdictsOf({ nodes: ['a', 'b', 'c'], verdicts: [null, null, null], scores, totals, chosen: 'b' }).get('b');
}

test('the deciding score is the largest lead over the next best node, and a tie has none', () => {
  expect(chosenWith([0, 95, 90], [100, 100, 60])).toMatchObject({ chosen: true, decisive: 'PodTopologySpread' });
  expect(chosenWith([0, 95, 95], [100, 100, 100])).toMatchObject({ chosen: true, decisive: undefined });
});
