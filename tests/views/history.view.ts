import { expect } from 'vitest';
import { actionsOf } from '../../src/app/views/history/actions.ts';
import { readHistory } from '../../src/app/views/history/facts.ts';
import { historyFigure } from '../../src/app/views/history/layout.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import type { ViewUnderTest } from './every-view.ts';

export { historyTexts as texts } from '../../src/app/views/history/text/index.ts';

export const figure: ViewUnderTest['figure'] = (snapshot) => {
  const facts = readHistory(snapshot);
  return facts && historyFigure(snapshot.world, facts, actionsOf(facts));
};

/** Each Deployment's chart ends at the READY column of `kubectl get deployments`. */
export const check: ViewUnderTest['check'] = async (_, { store, kubectl }) => {
  const rows = (await kubectl('kubectl get deployments -A --no-headers')).trim().split('\n');
  for (const [namespace, name, column] of rows.map((row) => row.split(/\s+/))) {
    const { ready, desired } = readHistory({ ...snapshotOf(store), subjects: [`deployments/${namespace}/${name}`] })!;
    expect([name, `${ready.at(-1)!.value}/${desired.at(-1)!.value}`]).toEqual([name, column]);
  }
};
