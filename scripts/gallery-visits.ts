// The README's pictures, for gallery.mjs. Each starts as a first visit, and does what a user would.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import type { Scripting } from '../src/app/scripting.ts';

declare const kubeglass: Scripting;

interface Visit {
  readonly name: string;
  readonly link?: string;
  /** Opens a class server's page as its teacher. */
  readonly isClass?: boolean;
  readonly play: (page: Page) => Promise<void>;
}

const click = (page: Page, name: string | RegExp): Promise<void> => page.getByRole('button', { name }).first().click();
const advanceBy = (page: Page, seconds: number): Promise<void> =>
  page.evaluate(async (ms) => {
    const toMs = Math.ceil((await kubeglass.state()).nowMs) + ms;
    await kubeglass.command({ type: 'advance', toUs: toMs * 1_000 });
    await kubeglass.when((state) => state.nowMs >= toMs, { timeoutMs: 120_000 });
  }, seconds * 1_000);

export const visits: readonly Visit[] = [
  {
    name: 'node-death',
    async play(page) {
      await click(page, 'Power off node-2');
      await page.getByRole('button', { name: 'Skip the wait' }).waitFor();
      await page.getByText('marks it NotReady').first().waitFor();
    },
  },
  {
    name: 'hour',
    async play(page) {
      await page.getByRole('tab', { name: 'Learn' }).click();
      await page.getByText('Kubernetes in an hour').first().waitFor();
    },
  },
  {
    name: 'question',
    async play(page) {
      await page.keyboard.press('Control+k');
      await page.getByRole('dialog', { name: 'Command palette' }).getByRole('combobox').fill('Why is my pod Pending?');
      await page.getByText('Show me').first().waitFor();
    },
  },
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
      await click(page, 'Requests that fail');
      await page.getByText('Tested on a copy').first().waitFor();
    },
  },
  {
    name: 'class',
    isClass: true,
    async play(page) {
      await click(page, 'Keep your shop alive');
      await click(page, 'Rehearse with 30 bots');
      await page.getByRole('list', { name: 'Students' }).getByText('Predicted').nth(29).waitFor();
      await click(page, 'Power off node-2');
      await click(page, 'Skip to the result');
      await page.getByRole('button', { name: 'Revise, and go again' }).waitFor();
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
    },
  },
];

/** Runs a class server until the page closes, and returns the teacher's link. Rejects if the server exits first. */
function serveClass(page: Page): Promise<string> {
  const words = [join(import.meta.dirname, '../bin/kubeglass.mjs'), 'serve', '--class', '--no-save', '--port', '0'];
  const server = spawn(process.execPath, words, { stdio: ['ignore', 'pipe', 'inherit'] });
  page.on('close', () => server.kill());
  return new Promise((resolve, reject) => {
    server.on('exit', (code) => reject(new Error(`The class server exited with code ${code}.`)));
    server.stdout.on('data', (output: Buffer) => {
      const [link] = /http\S+token=\S+/.exec(output.toString()) ?? [];
      if (link) resolve(link);
    });
  });
}

/** Returns the page, ready for its screenshot. */
export async function visit(browser: Browser, address: string, { link = '', isClass, play }: Visit): Promise<Page> {
  const page = await (await browser.newContext({ viewport: { width: 1280, height: 720 }, locale: 'en-US' })).newPage();
  page.setDefaultTimeout(90_000);
  await page.goto(isClass ? await serveClass(page) : address + link);
  await page.locator('#root :is(.pod, .node-card)').first().waitFor();
  await play(page);
  await page.mouse.move(0, 0);
  await page.evaluate('document.activeElement.blur()');
  await page.waitForTimeout(4_000);
  return page;
}
