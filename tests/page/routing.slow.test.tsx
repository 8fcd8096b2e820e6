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
  await select('[role=group][aria-label=Users]', '20 per secondAll answered');
}

async function openRules(inspector: HTMLElement): Promise<HTMLElement> {
  await press('Open the Network view', inspector);
  return find('figure', 'Network view');
}

test('a new Ingress comes with a controller and serves users, and offers to install one if it is removed', async () => {
  const { app, inspector } = await buildInShop('Ingress');
  await shows('A controller of the class “nginx” handles it.', inspector);
  await app.command({ type: 'kubectl', line: 'delete ingressclass nginx' });
  await shows('No controller handles it', inspector);
  await press('Install a controller', inspector);
  await shows('A controller of the class “nginx” handles it.', inspector);
  await sendTrafficHere(app, inspector);
  await shows('shop:80. 3 pods are ready.', await openRules(inspector));
});

test('a new Gateway has a canary whose weight a slider changes, and a wrong route says what users see', async () => {
  const { app, inspector } = await buildInShop('Gateway');
  await shows('The Gateway “door” has accepted it.', inspector);
  await sendTrafficHere(app, inspector);
  const rules = await openRules(inspector);
  await shows(/shop-canary:80 \(10%\)\. .* \d+ requests so far\.Users/, rules);
  (await find('slider', 'Percent of the requests to shop-canary:80', inspector)).focus();
  await app.user.keyboard('{End}');
  await shows('shop-canary:80 (100%)', rules);

  await app.command({ type: 'apply', manifest: wrongRoute });
  await click('combobox', 'Request or Service');
  await click('option', 'Gateway door');
  await shows('HTTP 80 2 routes', rules);
  await shows('wrong.example/ → shopp:80. There is no such Service: users see 500.', rules);
});
