import { waitFor } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { openApp, phone } from '../harness/app.tsx';
import { click, find, press, region } from '../harness/app/find.ts';
import { alertWith, card } from '../harness/app/select.ts';

// The host has one file beside the page.
beforeEach(() => {
  vi.stubGlobal('fetch', async (url: URL | string) =>
    String(url) === `${location.origin}/monday.yaml`
      ? new Response('name: Monday\nnodes: 5\n')
      : new Response('', { status: 404 }),
  );
});
afterEach(() => void vi.unstubAllGlobals());

const theme = () => document.documentElement.dataset['theme'];

test('a link that is made while rewound opens at that time, or at the present on request', async () => {
  const app = await openApp({ size: phone });
  await app.advanceTo(45_000);
  await app.command({ type: 'fault', fault: 'power-off', target: 'node-2' });
  await app.advanceTo(100_000);
  await app.command({ type: 'seek', virtualTimeMs: 61_500 });
  await press('Share');
  const link = () => document.querySelector<HTMLInputElement>('input[aria-label=Share]')?.value ?? '';
  await waitFor(() => expect(link()).toContain('#at=1:01.5&'));
  const past = new URL(link()).hash;
  await click('radio', 'the present');
  await waitFor(() => expect(link()).toMatch(/#z=/));
  const present = new URL(link()).hash;

  await app.reload(past);
  expect((await app.state()).playheadMs).toBe(61_500);
  expect((await app.state()).nowMs).toBeGreaterThanOrEqual(100_000);
  await find('button', 'Back to now');
  await app.reload(present);
  expect((await app.state()).playheadMs).toBeNull();
  await press('Play from the start');
  expect((await app.state()).playheadMs).toBeGreaterThanOrEqual(43_000);
  expect((await app.state()).playheadMs).toBeLessThan(50_000);
});

test("a link starts a lesson or a story in the link's language and theme, and neither is remembered", async () => {
  const app = await openApp({ first: true, hash: '?lang=ko&theme=dark#lesson=pod-dies' });
  await find('group', '예측', await region('레슨'));
  expect(theme()).toBe('dark');
  await press(/^언어/);
  await region('Lesson');
  expect(location.search).toBe('?theme=dark');
  await app.reload('#story=birth');
  await find('button', 'Next', await region(/^Story/));
  expect(theme()).toBe('light');
});

test('a link opens a file beside the page, and runs the cluster to a time in the future', async () => {
  const app = await openApp({ hash: '#at=2:00&open=monday.yaml' });
  await card('node-5');
  await app.wait(500);
  expect((await app.state()).nowMs).toBeGreaterThanOrEqual(120_000);
  location.hash = '#at=1:00';
  await find('button', 'Back to now');
  expect((await app.state()).playheadMs).toBe(60_000);
});

test.each([
  ['#lesson=nobody', 'There is no lesson called “nobody”. Choose one under Learn.'],
  ['#start=moon', 'There is no cluster called “moon”.'],
  ['#start=ha@1.31', "The Kubernetes version in “ha@1.31” isn't simulated. Use one of these: 1.32, 1.33"],
  ['#open=ftp://files.invalid/a.json', "isn't a public web address"],
  ['#open=monday.txt', "The file monday.txt wasn't found"],
  ['?view=nodes', 'There is no view called “nodes”. Set “view” to one of these: cluster, app, capacity'],
  ['#at=noon', 'Use minutes and seconds'],
  ['#s=zZz', 'This link is incomplete. Copy it again'],
])("a link that can't be opened (%s) says what to do, and the default cluster starts", async (hash, sentence) => {
  const app = await openApp({ first: true, hash });
  await alertWith(sentence);
  expect((await app.state()).nodes).toBe(4);
});
