import { waitFor, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openApp, type App } from '../harness/app.tsx';
import { find, isRemoved, press, shows } from '../harness/app/find.ts';
import { select } from '../harness/app/select.ts';

const card = (): Promise<HTMLElement> => find('dialog', 'What happened to a request');

async function openUsers(): Promise<{ app: App; users: HTMLElement; strip: HTMLElement }> {
  const app = await openApp({ first: true, hash: '' });
  const users = await find('group', 'Users');
  return { app, users, strip: await find('slider', 'Recent requests', users) };
}

test("the users' card shows the request rate, and its strip starts with the first request", async () => {
  const { app, users, strip } = await openUsers();
  await shows('12 per second', users);
  await shows('All answered', users);
  await waitFor(() =>
    expect(users).toHaveAttribute('aria-description', '12 requests per second, 0 failed in the last minute'),
  );
  strip.focus();
  await app.user.keyboard('{Home}');
  await shows('00:00:24 – 00:00:25', await card());
});

test('after a node fails, the strip explains a failed and a successful request, and one can be followed', async () => {
  const { app, users, strip } = await openUsers();
  await app.advanceTo(80_000);
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await app.advanceTo(105_000);
  await shows('1 in 3 fails', users);

  strip.getBoundingClientRect = () => new DOMRect(0, 0, 300, 26);
  const clickNearEnd = () => app.user.pointer({ keys: '[MouseLeft]', target: strip, coords: { clientX: 290 } });
  await clickNearEnd();
  const request = await card();
  await shows(
    /The request entered the cluster at node-[13]\. .* chose the pod shop-\S+ on node-2\. The pod didn't respond/,
    request,
  );

  // Goes back to before the failure.
  await app.user.keyboard('{ArrowLeft>30/}');
  await within(request).findByText(/, 0 failed$/);
  await shows(/The response arrived after/, request);
  await app.user.keyboard('{Escape}');
  await isRemoved(request);

  await clickNearEnd();
  await press('Follow this request', await card());
  const story = await select('[aria-label=Story]', '1 of');
  await shows(/^A user's request for shop arrives at node-[13]\.$/, within(story).getByRole('heading'));
  const next = await find('button', 'Next', story);
  while (!next.matches(':disabled, [aria-disabled="true"]')) await app.user.keyboard('{PageDown}');
  await shows(/^The address 10\.\S+ is unreachable\.$/, within(story).getByRole('heading'));
  await app.user.keyboard('{Escape}');

  await app.command({ type: 'seek', virtualTimeMs: 47_000 });
  await shows('All answered', users);
});

test("requests that hang aren't said to be answered, and the outage stays in the chart", async () => {
  const { app, users, strip } = await openUsers();
  await shows('All answered', users);
  await app.command({ type: 'pause' });
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await waitFor(() => expect(users).not.toHaveTextContent('All answered'));
  await app.advanceBy(2_000);
  await shows('Some are waiting', users);
  await app.advanceBy(90_000);
  await shows('All answered', users);
  expect(strip.title).toMatch(/^Each bar is 2 s/);
  expect(strip.querySelector('.users__failed')!.getAttribute('d')).not.toBe('');
});

test('the Services keep their order while the pods that call one are gone', async () => {
  const { app } = await openUsers();
  const scale = async (name: string) => {
    await app.command({ type: 'play' });
    await app.command({ type: 'kubectl', line: `kubectl scale deployment ${name} --replicas=0` });
    await app.advanceBy(40_000);
  };
  const leftOf = async (name: string) =>
    Number(/translate\(([\d.]+)/.exec((await find('group', `Service ${name}`)).style.transform)![1]);
  for (const name of ['cart', 'shop']) {
    await scale(name);
    expect(await leftOf('shop')).toBeLessThan(await leftOf('cart'));
  }
});
