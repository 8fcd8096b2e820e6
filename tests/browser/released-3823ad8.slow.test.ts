import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { dist } from '../../scripts/fresh-build.mjs';
import { parseServeOptions } from '../../src/hosts/node/options.ts';
import { startServer } from '../../src/hosts/node/server.ts';
import { plugins } from '../harness/server-plugins.ts';
import { type Route, samplesOf } from '../released/artefacts.ts';
import { Kubeglass } from './page.ts';
import { nodesAre, state } from './steps.ts';
import { type Database, fillStorage } from './storage.ts';

const { textOf, jsonOf } = samplesOf('3823ad8');

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch({ framedBy: "'self'" })));
afterAll(() => kubeglass.close());

const MEMBERS = ['command', 'state', 'when', 'frameStats'];
const STATE_FIELDS = 'virtualTimeMs nowMs playheadMs paused speed mode nodes pods revision branch seed ready stateHash';

test('a returning user finds their lesson, sessions, slides and progress, and scripts find their API', async () => {
  const { page } = await kubeglass.open({ first: true, reducedMotion: true }, 'favicon.svg');
  const stored = jsonOf<{ indexedDB: Database; localStorage: Record<string, string> }>('browser-storage.json');
  await page.evaluate(fillStorage, { database: stored.indexedDB, local: stored.localStorage });
  await page.goto(kubeglass.address);
  // The lesson's steps have changed, so it starts again. The cluster with the user's work stays among the sessions.
  await page.getByRole('region', { name: 'Lesson' }).getByText('so it starts from the beginning').waitFor();
  expect(await page.evaluate('Object.keys(window.kubeglass)')).toEqual(expect.arrayContaining(MEMBERS));
  expect(Object.keys(await state(page))).toEqual(expect.arrayContaining(STATE_FIELDS.split(' ')));

  const runAction = async (id: string): Promise<void> => {
    await page.keyboard.press('Control+k');
    await page.locator('[cmdk-input]').fill(id);
    await page.locator(`[cmdk-item][data-value*="action ${id}"]`).first().click();
  };
  await runAction('sessions');
  const sessions = page.locator('.sessions__row');
  await sessions.first().waitFor();
  // The four stored sessions, and the restarted lesson's.
  await expect.poll(() => sessions.count()).toBe(5);
  await sessions.last().locator('.sessions__hands button').first().click();
  await nodesAre(page, 5);
  await runAction('slides');
  const slides = page.locator('.slides__name');
  await slides.first().click();
  expect(await slides.allInnerTexts()).toEqual([
    expect.stringContaining('Four <b>machines</b> 네 대'),
    expect.stringContaining('누가 먼저 <img src=x onerror=alert(1)>?'),
  ]);
  expect(await page.getByRole('textbox', { name: /^(Your notes|발표자 노트)$/ }).inputValue()).toBe(
    'Say <i>why</i> 왜',
  );

  await page.locator('#rail-learn').click();
  await page.locator('.course__stop').first().waitFor();
  expect(await page.locator('.course .course__stop.is-done').count()).toBe(1);
});

const LISTENER = `<script>
  events = {};
  for (const type of ['ready', 'lesson'])
    document.querySelector('kubeglass-stage').addEventListener(type, (event) => (events[type] = event.detail ?? true));
</script>`;

test('both embed snippets show their content, and the element sends its events', async () => {
  const { page } = await kubeglass.open({ first: true, reducedMotion: true }, 'favicon.svg');
  const body = `<!doctype html>${textOf('embed.html').replaceAll('https://HOST/', kubeglass.address)}${LISTENER}`;
  await page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html; charset=utf-8', body }));
  await page.goto(`${kubeglass.address}course.html`);
  const frame = page.frameLocator('body > iframe');
  await frame.locator('.guide__count').waitFor();
  await frame.locator('.xterm').waitFor();

  await page.locator('kubeglass-stage').scrollIntoViewIfNeeded();
  await page.waitForFunction('events.lesson');
  expect(await page.evaluate('events')).toMatchObject({
    ready: true,
    lesson: { lesson: 'pod-dies', done: 0, finished: false },
  });
  const root = page.frameLocator('kubeglass-stage iframe').locator('html');
  const look = await root.evaluate((html) => [html.getAttribute('lang'), getComputedStyle(html).colorScheme]);
  expect(look).toEqual(['ko', 'dark']);
});

test('the server still has its static files, and --framed-by is in the header', async () => {
  const options = parseServeOptions(['--port', '0', '--framed-by', 'https://course.example']);
  const server = await startServer(options, {
    appFolder: dist,
    plugins,
    onCrash: (error) => expect.unreachable(String(error)),
  });
  onTestFinished(() => server.close());
  expect((await fetch(server.url)).headers.get('content-security-policy')).toContain('https://course.example');
  for (const { path } of jsonOf<readonly Route[]>('routes.json'))
    if (!path.startsWith('/kubeglass/')) expect((await fetch(server.url + path)).status, path).toBe(200);
});
