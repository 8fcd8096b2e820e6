import { fireEvent } from '@testing-library/react';
import { expect, test } from 'vitest';
import { store } from '../../src/app/state/index.ts';
import { openApp } from '../harness/app.tsx';
import { click, find, inspector, press, shows } from '../harness/app/find.ts';

test("a workload's menu opens from its button and from the inspector", async () => {
  const app = await openApp({ hash: '#start=demo@1.37' });
  (await find('button', 'Actions for shop')).focus();
  await app.user.keyboard('{Enter}');
  expect(await find('menuitem', 'Roll back')).toHaveAttribute('aria-disabled', 'true');
  await click('menuitem', 'Autoscale');
  await shows('kubectl autoscale deployment/shop --min=3 --max=10 --cpu=50%');
  await find('group', 'HorizontalPodAutoscaler shop');
  await press('Scale shop up');
  await shows('will override the replica count');

  await press('Actions for shop');
  await click('menuitem', /^Inspect/);
  await press('Actions', await inspector());
  await find('menuitem', 'Stop autoscaling');
});

test("a workload's menu releases a new version, and refuses an image that isn't one", async () => {
  const app = await openApp({ hash: '#start=demo@1.37' });
  await press('Actions for shop');
  await click('menuitem', /^Release a new version/);
  const image = await find('textbox', /^Image of the container shop/);
  expect(image).toHaveValue('nginx:1.28');
  await app.user.type(image, '; ls');
  await shows('Enter an image without spaces');
  expect(await find('button', 'Release')).toBeDisabled();
  await app.user.clear(image);
  await app.user.type(image, 'nginx:1.29{Enter}');
  await app.advanceBy(60_000);
  await shows('kubectl sets the image to nginx:1.29');
});

test("the second click on a dialog's button doesn't land on the stage", async () => {
  await openApp({ hash: '#start=demo@1.37' });
  await press('Actions for shop');
  await click('menuitem', /^Release a new version/);
  await press('Cancel');
  const node = await find('group', 'node-1');
  fireEvent.click(node, { detail: 2 });
  fireEvent.doubleClick(node, { detail: 2 });
  expect([store().view.getState().name, store().selection.getState().selected]).toEqual(['cluster', null]);
});
