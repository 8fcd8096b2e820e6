import * as fc from 'fast-check';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { desktop, Kubeglass, phone } from './page.ts';
import { command, isLoaded } from './steps.ts';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

type Step = (page: Page) => Promise<unknown>;

/** The command may fail, as a user's would. The page must not. */
const kubectl = (page: Page, line: string) => command(page, { type: 'kubectl', line });

/** Clicks one of the matching elements, if there are any, without waiting for it to stop moving. */
const click =
  (selector: string) =>
  (index: number): Step =>
  (page) =>
    page.locator(selector).evaluateAll((all: HTMLElement[], at) => all[at % all.length]?.click(), index);

const line = (text: fc.Arbitrary<string>) =>
  text.map(
    (value): Step =>
      (page) =>
        kubectl(page, value),
  );
const appWith = <T>(...values: T[]) => fc.tuple(fc.nat(5), fc.constantFrom(...values));

const anyStep = fc.oneof(
  line(appWith(0, 1, 8, 30).map(([app, replicas]) => `scale deployment app-${app} --replicas=${replicas}`)),
  line(appWith('1.26', '1.28', '9.99').map(([app, tag]) => `set image deployment/app-${app} nginx=nginx:${tag}`)),
  line(fc.nat(5).map((app) => `delete pods -l app=app-${app} --wait=false`)),
  fc.record({ fault: fc.constantFrom('power-off', 'power-on'), target: fc.constantFrom('node-1', 'node-2') }).map(
    (fault): Step =>
      (page) =>
        command(page, { type: 'fault', ...fault }),
  ),
  fc.constantFrom({ width: 1280, height: 720 }, desktop, phone).map(
    (size): Step =>
      (page) =>
        page.setViewportSize(size),
  ),
  fc.nat(50).map(click('button.pod')),
  fc.nat(5).map(
    (index): Step =>
      (page) =>
        page.locator('.drawer > .tabs__bar [role="tab"]').nth(index).dispatchEvent('mousedown'),
  ),
);

test.each([
  { preset: 'three', seed: 1 },
  { preset: 'shop', seed: 2 },
])('busy, unscripted use of "$preset" causes no page error (seed $seed)', async ({ preset, seed }) => {
  const { page, complaints } = await kubeglass.open({ size: { width: 1280, height: 720 } }, `#start=${preset}`);
  await page.waitForFunction('window.kubeglass');
  await isLoaded(page);
  await command(page, { type: 'speed', speed: 5 });
  for (let app = 0; app < 12; app += 1) {
    await kubectl(page, `create deployment app-${app} --image=nginx:1.27 --replicas=2 --port=80`);
    await kubectl(page, `expose deployment app-${app}`);
  }
  for (const step of await fc.sample(anyStep, { seed, numRuns: 30 })) {
    expect(complaints).toEqual([]);
    await step(page);
    // Shorter than an animation, so that the next step interrupts it.
    await page.waitForTimeout(150);
  }
  expect(complaints).toEqual([]);
  expect(await page.getByRole('region', { name: 'Stage', includeHidden: true }).count()).toBe(1);
});
