// Plays the built page at random, and checks its layout and its navigation after each step.
import { mkdirSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { randomNumbers } from '../play/random-numbers.ts';
import { Kubeglass } from './page.ts';
import { entryOf, isFreePlay, nextStep, SIZES, stateOf, waitForCluster, type Pick, type Step } from './play/steps.ts';
import { survey, type Survey } from './play/survey.ts';

const STEPS = 30;
const SEEDS = Array.from({ length: 20 }, (_, index) => index + 1);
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

async function open(seed: number) {
  const size = SIZES[seed % SIZES.length]!;
  const touch = size.width < 900;
  const visit = await kubeglass.open({ size, touch, first: true, language: seed % 5 < 2 ? 'ko' : 'en' }, '');
  if (seed % 7 === 0 || seed % 7 === 3) {
    const devtools = await visit.context.newCDPSession(visit.page);
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  }
  await visit.context.grantPermissions(['clipboard-write']);
  await waitForCluster(visit.page);
  return { ...visit, touch };
}

test.each(SEEDS)(
  'no control is covered, nothing overflows, and the view changes only on request (seed %i)',
  async (seed) => {
    const { page, complaints, touch } = await open(seed);
    const random = await randomNumbers(seed);
    const pick: Pick = (all) => all[Math.floor(random() * all.length)]!;
    const lines: string[] = [];
    let { controls } = await settledSurvey(page);
    for (let count = 0; count < STEPS; count++) {
      const step = await nextStep(page, controls, pick, touch);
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
  },
  300_000,
);
