import { expect } from 'vitest';
import { configFacts } from '../../src/app/views/stored-state/config-facts.ts';
import { configFigure } from '../../src/app/views/stored-state/draw-config.ts';
import { snapshotOf } from '../../src/app/views/drawing/snapshot.ts';
import type { ViewUnderTest } from './every-view.ts';

export { dataViewTexts as texts } from '../../src/app/views/stored-state/text/index.ts';

export const figure: ViewUnderTest['figure'] = (snapshot) => {
  const facts = configFacts(snapshot);
  return facts && configFigure(facts, snapshot.world);
};

export const needs = 'configmaps';

/** The ConfigMap has the value that kubectl prints. */
export const check: ViewUnderTest['check'] = async ({ sentences }, { store, kubectl }) => {
  const [, namespace, name] = configFacts(snapshotOf(store))!.key.split('/');
  const value = await kubectl(`kubectl get configmap ${name} -n ${namespace} -o jsonpath={.data.COLOR}`);
  expect(sentences).toContain(`COLOR: ${value}.`);
};
