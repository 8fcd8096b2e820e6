// The README's pictures, for gallery.mjs. Each starts as a first visit, and does what a user would.
import type { Browser, Page } from 'playwright-core';
import type { ScriptCommand, Scripting } from '../src/app/scripting.ts';

declare const kubeglass: Scripting;

interface Visit {
  readonly name: string;
  readonly link?: string;
  readonly play: (page: Page) => Promise<void>;
}

const tier = (name: string, replicas: number, calls: readonly string[] = []): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
      - name: app
        image: acme/${name}:1
        env: ${JSON.stringify(calls.map((other) => ({ name: `${other.toUpperCase()}_URL`, value: `http://${other}` })))}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{port: 80}]}
`;

const ownApp = [
  tier('frontend', 2, ['catalog', 'orders']),
  tier('catalog', 2),
  tier('orders', 2, ['payments']),
  tier('payments', 1),
].join('---\n');

const click = (page: Page, name: string | RegExp): Promise<void> => page.getByRole('button', { name }).first().click();
const command = (page: Page, given: ScriptCommand): Promise<void> =>
  page.evaluate(`void kubeglass.command(${JSON.stringify(given)})`);
const advanceBy = (page: Page, seconds: number): Promise<void> =>
  page.evaluate(async (ms) => {
    const toMs = Math.ceil((await kubeglass.state()).nowMs) + ms;
    await kubeglass.command({ type: 'advance', toUs: toMs * 1_000 });
    await kubeglass.when((state) => state.nowMs >= toMs, { timeoutMs: 120_000 });
  }, seconds * 1_000);

export const visits: readonly Visit[] = [
  {
    name: 'pull-out',
    async play(page) {
      await page.getByRole('group', { name: 'kube-scheduler', exact: true }).press('p');
      await page
        .getByRole('group', { name: 'What still works?' })
        .getByRole('button', { name: /delete/i })
        .first()
        .click();
      await page.getByText('nothing picked its node').waitFor();
    },
  },
  {
    name: 'overload',
    async play(page) {
      await page.getByRole('slider', { name: 'Load' }).press('End');
      await page.waitForTimeout(1_000);
      await advanceBy(page, 12);
    },
  },
  {
    name: 'own-app',
    async play(page) {
      await click(page, 'Try your own YAML');
      const file = { name: 'app.yaml', mimeType: 'text/yaml', buffer: Buffer.from(ownApp) };
      await page.locator('.own-yaml input[type=file]').first().setInputFiles(file);
      await page.getByRole('group', { name: 'Deployment payments' }).waitFor();
      await advanceBy(page, 20);
      await command(page, { type: 'kubectl', line: 'scale deployment orders --replicas=0' });
      await advanceBy(page, 15);
    },
  },
  {
    name: 'outage',
    link: '#lesson=outage-probes',
    async play(page) {
      await page.getByRole('radio', { name: 'Most requests fail' }).click();
      await page.locator('.guide .button--primary').last().click();
      await click(page, /^Run/);
      await page.getByRole('heading', { name: 'Two pods get all the requests' }).waitFor();
      await click(page, /^Next$/);
      await page.getByRole('heading', { name: 'The other two were killed' }).waitFor();
      await click(page, /^Next$/);
      await page.getByRole('heading', { name: "It doesn't recover" }).waitFor();
    },
  },
];

/** Returns the page, ready for its screenshot. */
export async function visit(browser: Browser, address: string, { link = '', play }: Visit): Promise<Page> {
  const page = await (await browser.newContext({ viewport: { width: 1280, height: 720 }, locale: 'en-US' })).newPage();
  page.setDefaultTimeout(90_000);
  await page.goto(address + link);
  await page.locator('#root .pod').first().waitFor();
  await play(page);
  await page.mouse.move(0, 0);
  await page.evaluate('document.activeElement.blur()');
  await page.waitForTimeout(4_000);
  return page;
}
