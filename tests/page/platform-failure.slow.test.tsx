import { within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp } from '../harness/app.tsx';
import { click, find, press, region, shows } from '../harness/app/find.ts';

const failedRequests = (platform: HTMLElement): number =>
  Number.parseInt(
    within(platform)
      .getByText(/requests failed/)
      .textContent.replace(',', ''),
    10,
  );

test('the same machine fails under Docker Compose, a deploy script and Kubernetes', async () => {
  const app = await openApp({ first: true, hash: '' });
  await app.user.keyboard('{Control>}k{/Control}');
  await app.user.click(within(await find('dialog', 'Command palette')).getByRole('combobox'));
  await app.user.paste('Docker Compose');
  await click('option', /^Compare with Docker Compose and a deploy script/);
  const comparison = await region('The same shop, three ways');
  const compose = await find('article', /Docker Compose/, comparison);
  const script = await find('article', /A deploy script/, comparison);
  const kubernetes = await find('article', /Kubernetes/, comparison);
  for (const platform of [compose, script, kubernetes]) await shows('12 requests per second, none failing', platform);

  await press('Power off node-2 in all three', comparison);
  await shows('The same machine fails in all three.', comparison);
  const { nowMs } = await app.state();
  await app.advanceTo(nowMs + 30_000);
  await within(kubernetes).findByText(/^Nobody yet/);
  await app.advanceTo(nowMs + 420_000);
  await shows('all requests fail', compose);
  await shows('1 in 3 requests fails', script);
  await shows('12 requests per second, none failing', kubernetes);
  expect(failedRequests(kubernetes)).toBeGreaterThan(0);
  expect(failedRequests(script)).toBeGreaterThan(5 * failedRequests(kubernetes));
  expect(failedRequests(compose)).toBeGreaterThan(2 * failedRequests(script));

  await app.command({ type: 'fault', fault: 'power-on', target: 'node-2' });
  await app.advanceTo(nowMs + 450_000);
  await shows('Docker restarted all the containers.', compose);
  await app.user.keyboard('{Escape}');
  await region('Stage');
});
