// Plays the built page at random, and checks its layout and its navigation after each step.
import { mkdirSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { randomNumbers } from '../play/random-numbers.ts';
import { Kubeglass } from './page.ts';
import { command } from './steps.ts';
import { appOf } from './play/apps.ts';
import {
  act,
  entryOf,
  isFreePlay,
  nextStep,
  SIZES,
  stateOf,
  wait,
  waitForCluster,
  type Pick,
  type Step,
} from './play/steps.ts';
import { survey, type Survey } from './play/survey.ts';

const STEPS = 30;
const SEEDS = Array.from({ length: 20 }, (_, index) => index + 1);
/** The number of tiers of each generated app, with its seed. */
const APPS = Array.from({ length: 12 }, (_, index) => [(index % 6) + 1, 21 + index] as const);
const PICTURES = 'tests/browser/artifacts/random-layout';

let kubeglass: Kubeglass;
beforeAll(async () => void (kubeglass = await Kubeglass.launch()));
afterAll(() => kubeglass.close());

/** Something that moves may cross a control. A fault counts if it's still there after about two seconds. */
async function settledSurvey(page: Page): Promise<Survey> {
  await page.waitForTimeout(350);
  let found = await page.evaluate(survey);
  let { faults } = found;
  for (let look = 0; look < 5 && faults.length > 0; look++) {
    await page.waitForTimeout(400);
    found = await page.evaluate(survey);
    faults = faults.filter((fault) => found.faults.includes(fault));
  }
  return { ...found, faults };
}

async function whereabouts(page: Page) {
  const { seed, branch } = await stateOf(page);
  const entry = await entryOf(page);
  const { view, mode } = entry!.view;
  return { view: `${mode} ${view}`, index: entry!.index, isFree: isFreePlay(entry!), seed, branch };
}

type Whereabouts = Awaited<ReturnType<typeof whereabouts>>;

function navigationFaults({ kind, line }: Step, before: Whereabouts, after: Whereabouts): string[] {
  const keepsView = (kind === 'other' || line === 'reload') && before.isFree && after.isFree;
  const isTraversal = kind === 'history' && line !== 'reload';
  return [
    keepsView && after.view !== before.view && `the view changed from ${before.view} to ${after.view}`,
    kind === 'other' && before.isFree && after.index > before.index && 'an entry was added to the history',
    isTraversal && before.isFree && after.seed === before.seed && after.branch > before.branch && 'the cluster rewound',
    line === 'back' && before.isFree && after.index >= before.index && 'Back stayed at its entry',
  ].filter((fault) => fault !== false);
}

async function open(seed: number, hash = '') {
  const size = SIZES[seed % SIZES.length]!;
  const touch = size.width < 900;
  const visit = await kubeglass.open({ size, touch, first: true, language: seed % 5 < 2 ? 'ko' : 'en' }, hash);
  if (seed % 7 === 0 || seed % 7 === 3) {
    const devtools = await visit.context.newCDPSession(visit.page);
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  }
  await visit.context.grantPermissions(['clipboard-write']);
  await waitForCluster(visit.page);
  return { ...visit, touch };
}

async function pickerOf(seed: number): Promise<Pick> {
  const random = await randomNumbers(seed);
  return (all) => all[Math.floor(random() * all.length)]!;
}

/** Takes the `first` steps, and then random ones until there are `total`. */
async function play(
  visit: Awaited<ReturnType<typeof open>>,
  seed: number,
  pick: Pick,
  total: number,
  first: readonly Step[] = [],
) {
  const { page, complaints, touch } = visit;
  const lines: string[] = [];
  let { controls } = await settledSurvey(page);
  for (let count = 0; count < total; count++) {
    const step = first[count] ?? (await nextStep(page, controls, pick, touch));
    // A replay that an earlier step asked for must not count as a rewind by Back or Forward.
    if (step.kind === 'history') await page.locator('#root .progress').waitFor({ state: 'detached' });
    const before = await whereabouts(page);
    lines.push(step.line);
    const errors: string[] = [];
    await step.run().catch((error: Error) => errors.push(error.message));
    const found = await settledSurvey(page);
    const faults = [
      ...errors,
      ...found.faults,
      ...navigationFaults(step, before, await whereabouts(page)),
      ...complaints,
    ];
    if (faults.length > 0) {
      mkdirSync(PICTURES, { recursive: true });
      await page.screenshot({ path: `${PICTURES}/${seed}.png` });
    }
    expect(faults, `${PICTURES}/${seed}.png shows the page after:\n${lines.join('\n')}\n`).toEqual([]);
    controls = found.controls;
  }
}

test.each(SEEDS)(
  'no control is covered, nothing overflows, and the view changes only on request (seed %i)',
  async (seed) => play(await open(seed), seed, await pickerOf(seed), STEPS),
  300_000,
);

test.each(APPS)(
  'the same holds for an app of %i tiers, healthy and with a dead node (seed %i)',
  async (tiers, seed) => {
    const [visit, pick] = [await open(seed, '#start=three@1.37'), await pickerOf(seed)];
    const { page } = visit;
    const { names, commands } = appOf(tiers, pick);
    await wait(page, 30).run();
    for (const one of commands) await command(page, one);
    await wait(page, 90).run();
    const counted = Number(/\d+/.exec((await page.locator('.more-services').allTextContents()).join())?.[0] ?? 0);
    expect((await page.locator('.service').count()) + counted).toBe(names.length);
    const traffic = { type: 'traffic', service: 'shop', requestsPerSecond: 10 };
    const fault = { type: 'fault', fault: 'power-off', target: pick(['node-1', 'node-2', 'node-3']) };
    const first = [act(page, traffic), wait(page, 10), act(page, fault), wait(page, 60), wait(page, 330)];
    await play(visit, seed, pick, STEPS / 2, first);
  },
  300_000,
);
