import { within } from '@testing-library/react';
import { test } from 'vitest';
import { openApp, type App } from '../harness/app.tsx';
import { click, find, inspector as findInspector, press, shows } from '../harness/app/find.ts';
import { select } from '../harness/app/select.ts';

const wrongRoute = `apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: wrong}
spec:
  parentRefs: [{name: door}]
  hostnames: [wrong.example]
  rules: [{backendRefs: [{name: shopp, port: 80}]}]
`;

async function buildInShop(tool: string) {
  const app = await openApp({ hash: '#start=shop' });
  await app.command({ type: 'speed', speed: 20 });
  await click('tab', 'Build');
  await press(tool);
  return { app, inspector: await findInspector() };
}

async function sendTrafficHere(app: App, inspector: HTMLElement): Promise<void> {
  await app.command({ type: 'traffic', service: 'shop', requestsPerSecond: 0 });
  await press('Send traffic here', inspector);
  await select('[role=group][aria-label=Users]', '20 requests per second, none failing');
}

test('a new Ingress says that it has no controller, offers to install one, and then serves users', async () => {
  const { app, inspector } = await buildInShop('Ingress');
  await shows('No controller handles it', inspector);
  await shows('3 pods are ready.', inspector);
  await press('Install a controller', inspector);
  await shows('A controller of the class “nginx” handles it.', inspector);
  await sendTrafficHere(app, inspector);
});

test('a new Gateway has a canary whose weight a slider changes, and a wrong route says what users see', async () => {
  const { app, inspector } = await buildInShop('Gateway');
  await shows('The Gateway “door” has accepted it.', inspector);
  await sendTrafficHere(app, inspector);
  const canary = await select('.routes__row', 'shop-canary:80', inspector);
  await within(canary).findByText(/^\d+ requests so far$/);
  await shows('10 %', canary);
  (await find('slider', 'Percent of the requests to shop-canary:80', inspector)).focus();
  await app.user.keyboard('{End}');
  await shows('100 %', canary);

  await app.command({ type: 'apply', manifest: wrongRoute });
  await press('Inspect door', inspector);
  await shows('2 routes are attached.', await findInspector());
  await press('Inspect wrong', await findInspector());
  await shows('There is no such Service: users see 500.', await findInspector());
});
