import { expect, onTestFinished, test } from 'vitest';
import { openShop, statusOf } from '../harness/status.ts';

test('the opening explains a pod and a taint when they first appear', async () => {
  const { store, run, wait, close } = await openShop();
  onTestFinished(close);
  const text = async () => `${(await statusOf(store)).headline.text} ${(await statusOf(store, 'ko')).headline.text}`;
  expect(await text()).toMatch(/is a pod, which runs an app in a container.*컨테이너를 담은 파드\(pod\)입니다/);
  await run({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await wait(70);
  expect(await text()).toMatch(/called a toleration.*a taint, a mark that.*표시인 테인트\(taint\)/);
});
