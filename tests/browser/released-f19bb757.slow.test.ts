import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Route, samplesOf } from '../released/artefacts.ts';
import { Kubeglass } from './page.ts';

const { textOf, jsonOf } = samplesOf('f19bb757');

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch({ framedBy: "'self'" })));
afterAll(() => kubeglass.close());

const ATTRIBUTES = 'link lesson story start scenario at slide step show lang theme width height page';
const LISTENER = `<script>
  events = {};
  for (const type of ['ready', 'lesson']) own.addEventListener(type, (event) => (events[type] = event.detail ?? true));
</script>`;

test('the embeds show a step as a figure and a lesson file, and the element has its events and attributes', async () => {
  const { page } = await kubeglass.open({ first: true, reducedMotion: true }, 'favicon.svg');
  const body = `<!doctype html>${textOf('embed.html').replaceAll('https://HOST/', kubeglass.address)}${LISTENER}`;
  await page.route('**/course.html', (route) => route.fulfill({ contentType: 'text/html; charset=utf-8', body }));
  await page.context().route('**/lesson.md', (route) => route.fulfill({ body: textOf('lesson.md') }));
  await page.goto(`${kubeglass.address}course.html`);
  await page.frameLocator('body > iframe').getByRole('region', { name: 'Figure' }).getByRole('heading').waitFor();

  await page.locator('#own').scrollIntoViewIfNeeded();
  await page.waitForFunction('events.lesson && events.ready');
  expect(await page.evaluate('events.lesson')).toMatchObject({ lesson: 'library', done: 0, steps: 3, finished: false });
  const root = page.frameLocator('#own iframe').locator('html');
  const look = await root.evaluate((html) => [html.getAttribute('lang'), getComputedStyle(html).colorScheme]);
  expect(look).toEqual(['ko', 'dark']);
  const attributes = await page.evaluate('own.constructor.observedAttributes');
  expect(attributes).toEqual(expect.arrayContaining(ATTRIBUTES.split(' ')));
});

test('the schemas of the lesson format are still published', async () => {
  for (const { path } of jsonOf<readonly Route[]>('routes.json').filter((one) => one.path.startsWith('/schemas/')))
    expect(await (await fetch(new URL(path.slice(1), kubeglass.address))).json(), path).toHaveProperty('properties');
});
