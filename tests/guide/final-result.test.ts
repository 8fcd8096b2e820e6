import { expect, onTestFinished, test } from 'vitest';
import { actionsOf } from '../../src/app/state/queries/actions.ts';
import { openShop, statusOf } from '../harness/status.ts';

test.each([
  'set image deployment/shop shop=nginx:1.28',
  'delete pod shop-66d4c6d7b5-rkxfb --wait=false',
  'scale deployment shop --replicas=1',
  'scale deployment shop --replicas=5',
  'drain node-2 --ignore-daemonsets',
])('the result of "%s" appears once, and complete', async (line) => {
  const { store, kubectl, wait, close } = await openShop();
  onTestFinished(() => close());
  await kubectl(line);
  const said = new Set<string>();
  for (let seconds = 0; seconds < 60; seconds++) {
    await wait(1);
    if (!actionsOf(store.world).at(-1)!.result) continue;
    const { headline, footer } = await statusOf(store);
    said.add([headline.title, headline.text, footer.primary?.label].join(' | '));
  }
  const { result, closedUs, requests } = actionsOf(store.world).at(-1)!;
  expect([...said]).toHaveLength(1);
  // Only a request that times out is waited for.
  expect(closedUs! - result!.atUs).toBeLessThan((requests!.failed > 0 ? 14 : 3) * 1_000_000);
});
