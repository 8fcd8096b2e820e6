import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Kubeglass, phone } from '../../../../../tests/browser/page.ts';
import { command, isReady } from '../../../../../tests/browser/steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
afterAll(() => kubeglass.close());

const patient = { timeout: 60_000 };
const sentence = (page: Page) => page.getByRole('region', { name: 'Story' }).getByRole('heading');

/** A pod `web` that may ask, and a Service `api` with a pod behind it. */
async function openShop(size?: typeof phone): Promise<{ page: Page; complaints: readonly string[] }> {
  const { page, complaints } = await kubeglass.open(
    { reducedMotion: true, ...(size ? { size, touch: true } : {}) },
    '#terminal',
  );
  await isReady(page);
  await command(page, { type: 'speed', speed: 20 });
  for (const line of [
    'create deployment api --image=nginx',
    'expose deployment api --port=80',
    'run web --image=nginx',
  ])
    await command(page, { type: 'kubectl', line });
  await page.getByRole('textbox', { name: 'Terminal' }).waitFor(patient);
  await enter(page, 'kubectl apply -f examples/dns.yaml; kubectl wait pod --all --for=condition=Ready -A');
  await page.waitForFunction(
    () => /pod\/web condition met[\s\S]*\$\s*$/.test(document.querySelector('.xterm-accessibility-tree')!.textContent!),
    undefined,
    patient,
  );
  return { page, complaints };
}

async function enter(page: Page, line: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Terminal' }).focus();
  await page.keyboard.type(line);
  await page.keyboard.press('Enter');
}

test('a request that is typed in the terminal is followed to its pod and back', async () => {
  const { page, complaints } = await openShop();
  await enter(page, 'kubectl exec web -- curl http://api');
  await page.getByRole('button', { name: 'Follow this request' }).click(patient);
  const story = page.getByRole('region', { name: 'Story' });
  await story.getByText('1 of').waitFor();
  expect(await sentence(page).innerText()).toMatch(/^web looks up the address of api: 10\./);

  await page.keyboard.press('PageDown');
  await story.getByText('The request leaves web through eth0.').waitFor();
  expect(await page.locator('.pod--visited').getAttribute('aria-label')).toBe('web');
  await page.keyboard.press('PageDown');
  await story.getByText(/^The matching kube-proxy rule: -A KUBE-SVC-\S+ .*"default\/api -> 10\./).waitFor();

  const next = story.getByRole('button', { name: 'Next' });
  while (!(await page.locator('.pod--visited[aria-label^="api-"]').isVisible())) await next.click();
  while (await next.isEnabled()) await next.click();
  expect(await sentence(page).innerText()).toMatch(/^web gets the response after /);
  await page.keyboard.press('Escape');

  // The pod remembers what it asked for.
  await page.getByRole('button', { name: 'web', exact: true }).click();
  await page.getByRole('button', { name: 'Follow the request for api:80' }).click(patient);
  await story.getByText('1 of').waitFor();
  expect(complaints).toEqual([]);
}, 240_000);

test('on a phone the stage has the screen while it tells why a request failed', async () => {
  const { page, complaints } = await openShop(phone);
  await enter(page, 'kubectl exec web -- curl http://nobody');
  await page.getByRole('button', { name: 'Follow this request' }).tap(patient);
  const story = page.getByRole('region', { name: 'Story' });
  await story.getByText('1 of').waitFor();
  await page.getByRole('textbox', { name: 'Terminal' }).waitFor({ state: 'detached' });
  const next = story.getByRole('button', { name: 'Next' });
  while (await next.isEnabled()) await next.tap();
  expect(await sentence(page).innerText()).toBe("The DNS server can't resolve nobody.");
  await story.getByRole('button', { name: 'Leave the story' }).tap();
  await page.getByRole('textbox', { name: 'Terminal' }).waitFor();
  expect(complaints).toEqual([]);
}, 240_000);
