import { expect } from 'vitest';
import { readCapacity } from '../../src/app/views/capacity/facts.ts';
import { capacityFigure } from '../../src/app/views/capacity/layout.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { milliValue } from '../../src/simulation/apimachinery/quantity.ts';
import type { ViewUnderTest } from './every-view.ts';

export { capacityTexts as texts } from '../../src/app/views/capacity/text/index.ts';

export const figure: ViewUnderTest['figure'] = (snapshot) => capacityFigure(snapshot.world, readCapacity(snapshot));

/** Each bin is as full as `kubectl describe node` says. */
export const check: ViewUnderTest['check'] = async (_, { store, kubectl }) => {
  for (const { name, requested } of readCapacity(snapshotOf(store), { resource: 'cpu' }).bins) {
    const [, cpu] = /Allocated resources:.*?cpu\s+(\S+)/s.exec(await kubectl(`kubectl describe node ${name}`))!;
    expect([name, requested]).toEqual([name, milliValue(cpu)]);
  }
};
