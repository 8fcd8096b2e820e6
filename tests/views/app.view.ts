import { expect } from 'vitest';
import { appFigure } from '../../src/app/views/app/figure.ts';
import { drawAll } from '../../src/app/views/drawing/fit.ts';
import { appFacts } from '../../src/app/views/app/facts.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import { defectsOf, itemsOf, rooms } from '../harness/drawing.ts';
import type { ViewUnderTest } from './every-view.ts';

export { appViewTexts as texts } from '../../src/app/views/app/text/index.ts';

const actions = { scale: () => {}, switchPower: () => {} };

export const figure: ViewUnderTest['figure'] = (snapshot) => {
  const facts = appFacts(snapshot);
  return facts && appFigure(facts, snapshot.world, actions);
};

/** Unfolded, it has every Service, and every workload with the READY column that kubectl prints. */
export const check: ViewUnderTest['check'] = async (_, { store, kubectl }) => {
  const rowsOf = async (kind: string) =>
    (await kubectl(`kubectl get ${kind} -A --no-headers`))
      .split('\n')
      .map((row) => row.split(/\s+/))
      .filter(([namespace, name]) => name && name !== 'kubernetes' && namespace !== 'kube-system');
  const [services, deployments, statefulSets] = [await rowsOf('svc'), await rowsOf('deploy'), await rowsOf('sts')];
  for (const room of [rooms.desktop, rooms.phone]) {
    const drawing = drawAll(figure(snapshotOf(store))!, room);
    expect(defectsOf(drawing)).toEqual([]);
    const things = new Map(itemsOf(drawing, 'thing').map(({ name, description }) => [name, description]));
    for (const [, name] of services) expect(things.get(`Service ${name}`)).toContain('endpoints ready');
    for (const [kind, rows] of Object.entries({ Deployment: deployments, StatefulSet: statefulSets }))
      for (const [, name, ready] of rows)
        expect(things.get(`${kind} ${name}`)).toContain(`${ready!.replace('/', ' of ')} ready`);
  }
};
