// @vitest-environment jsdom
import { expect, onTestFinished, test } from 'vitest';
import { captionOfStage } from '../../src/app/export/figure.ts';
import { captionOf } from '../../src/app/guide/status/caption.ts';
import { selectStep } from '../../src/app/kit/steps/select-step.ts';
import { idOf, listedSteps } from '../../src/app/kit/steps/steps.ts';
import { lastAction } from '../../src/app/state/queries/actions.ts';
import { openShop } from '../harness/status.ts';

async function afterRollout() {
  const { store, kubectl, wait, close } = await openShop();
  onTestFinished(() => close());
  await kubectl('set image deployment/shop shop=nginx:1.28');
  await wait(60);
  return { store, action: lastAction(store.world)! };
}

test("a clip doesn't open with the result of an action that was over before it", async () => {
  const { store, action } = await afterRollout();
  expect(captionOf(store, undefined, 'en', action.atUs).title).toBe('The rollout finished.');
  expect(captionOf(store, undefined, 'en', action.closedUs! + 1).title).toMatch(/pods are Ready/);
});

test("a picture of a step's moment has that step as its caption", async () => {
  const { store, action } = await afterRollout();
  document.body.innerHTML =
    '<div class="stage"></div><div class="column__guide"><h2 class="guide__title">The rollout finished.</h2></div>';
  expect(captionOfStage()).toBe('The rollout finished.');
  store.stepView.holdGuide = () => {};
  selectStep(store, action.id, idOf(listedSteps(action)[6]!));
  expect(captionOfStage()).toMatch(/^ReplicaSet controller deletes the old pod shop-\w+$/);
});
