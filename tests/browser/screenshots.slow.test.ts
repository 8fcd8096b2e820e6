import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { encodeShareLink } from '../harness/share-link.ts';
import { defaultTopology, workers, type LoggedCommand, type Topology } from '../../src/protocol/index.ts';
import { CURRENT_REVISION } from '../../src/protocol/sessions/revision.ts';
import { nginxDeployment } from '../harness/manifests.ts';
import { desktop, Kubeglass, phone, type View } from './page.ts';
import {
  capture,
  compare,
  differentPixels,
  drawsTextLikeReferences,
  MAX_DIFFERENT_PIXELS,
  reference,
} from './screenshots.ts';
import { advanceTo, command, isLoaded } from './steps.ts';

const deploy: LoggedCommand = { atUs: 30_000_000, command: { type: 'apply', manifest: nginxDeployment(7, 'web') } };
const powerOff: LoggedCommand = { atUs: 60_000_000, command: { type: 'fault', fault: 'power-off', target: 'node-3' } };

/** How long the stage highlights a component after it sent a message, in real time. */
const HIGHLIGHT_MS = 2_500;

let kubeglass: Kubeglass;
beforeAll(async () => {
  kubeglass = await Kubeglass.launch();
});
beforeEach(async ({ skip }) => {
  const { page } = await kubeglass.open();
  await isLoaded(page);
  skip(!(await drawsTextLikeReferences(page)), 'the references were made with other fonts or another browser');
  await page.close();
});
afterAll(() => kubeglass.close());

/** Opens a session and pauses it at 2:10, so that every run shows the same state. */
async function openPaused(view: Partial<View>, topology: Topology, commands: LoggedCommand[]): Promise<Page> {
  const link = encodeShareLink({
    version: 1,
    naming: 'asked',
    revision: CURRENT_REVISION,
    seed: 'pictures',
    topology,
    commands,
    playheadUs: 61_000_000,
  });
  const { page } = await kubeglass.open({ ...view, reducedMotion: true }, link);
  await isLoaded(page);
  await command(page, { type: 'pause' });
  await advanceTo(page, 130_000);
  await settled(page);
  return page;
}

const settled = (page: Page): Promise<void> =>
  page.evaluate((ms) => new Promise<void>((resolve) => setTimeout(resolve, ms)), HIGHLIGHT_MS);

const group = (page: Page, name: string): Locator => page.getByRole('group', { name, exact: true });

async function expectUnchanged(region: Locator, name: string): Promise<void> {
  expect.soft(await differentPixels(region, name), name).toBeLessThanOrEqual(MAX_DIFFERENT_PIXELS);
}

test.each([
  { name: 'desktop-light-en', size: desktop, theme: 'light', language: 'en' },
  { name: 'phone-dark-ko', size: phone, theme: 'dark', language: 'ko' },
] as const)('$name: nodes and the inspector match their references, and a missing pod does not', async (view) => {
  const page = await openPaused(view, defaultTopology, [deploy, powerOff]);
  const healthy = group(page, 'node-1');
  await expectUnchanged(healthy, `${view.name}-healthy-node`);
  await expectUnchanged(group(page, 'node-3'), `${view.name}-failed-node`);

  // Hiding one pod moves nothing else, so this is the smallest change that a missing pod can make.
  const pod = healthy.getByRole('button', { name: /^web-/ }).last();
  await pod.evaluate((element) => (element.style.visibility = 'hidden'));
  const { pixels } = compare(await capture(healthy), reference(`${view.name}-healthy-node`));
  expect(pixels).toBeGreaterThan(10 * MAX_DIFFERENT_PIXELS);
  expect(pixels).toBeLessThan(Infinity);

  await group(page, 'node-3').press('Enter');
  const inspector = page.getByRole('complementary').filter({ has: page.getByRole('heading', { name: 'node-3' }) });
  await inspector.waitFor();
  await settled(page);
  await expectUnchanged(inspector, `${view.name}-inspector`);
});

test('three etcd members show one leader and two followers', async () => {
  const page = await openPaused({}, workers({ count: 3, replicas: 3 }), [deploy]);
  const members = ['etcd-1', 'etcd-2', 'etcd-3'].map((name) => group(page, name));
  const texts = await Promise.all(members.map((member) => member.textContent()));
  const roles = texts.map((text) => /leader|follower/.exec(text ?? '')?.[0]);
  expect(roles.toSorted()).toEqual(['follower', 'follower', 'leader']);
  await expectUnchanged(members[roles.indexOf('leader')], 'etcd-leader');
});
