import type { Page } from 'playwright-core';
import { mechanism as english } from '../../src/app/i18n/en/mechanism.ts';
import { next as englishNext } from '../../src/app/i18n/en/next.ts';
import { mechanism as korean } from '../../src/app/i18n/ko/mechanism.ts';
import { next as koreanNext } from '../../src/app/i18n/ko/next.ts';
import { command, state } from '../../tests/browser/steps.ts';
import type { View } from '../../tests/browser/visit.ts';
import { waitForEnding, watchAction } from './action-watch.ts';
import { pressButton, waitForGuide } from './guide.ts';

type Step = (page: Page, language: View['language']) => Promise<unknown>;

/** An action in the demo shop. Only `act` is filmed, and it may resolve before or after the action's result. */
export interface ShopAction {
  readonly prepare?: Step;
  readonly act: Step;
}

/** The longest that an action is followed. */
export const LIMIT_MS = 90_000;
/** By then, a stopped component's Lease has expired. In virtual time. */
const LEASE_EXPIRED_MS = 16_000;

async function kubectl(page: Page, line: string): Promise<void> {
  const { exitCode, stderr } = (await command(page, { type: 'kubectl', line }))!;
  if (exitCode !== 0) throw new Error(`"kubectl ${line}" failed: ${stderr}`);
}

const scaleUp: Step = (page, language) => {
  const name = { en: english, ko: korean }[language].scaleUp.replace('{{name}}', 'shop');
  return page.getByRole('button', { name, exact: true }).click();
};

const finishScaleUp: Step = async (page, language) => {
  const watch = await watchAction(page);
  await scaleUp(page, language);
  const { reason } = await waitForEnding(page, watch, LIMIT_MS);
  if (reason !== 'result') throw new Error('The first scale-up had no result.');
};

const deletePod: Step = async (page) => {
  const name = await page.evaluate(() => /pods\/default\/(shop-[\w-]+)/.exec(document.body.innerHTML)?.[1]);
  if (!name) throw new Error('The stage shows no pod of the shop.');
  await kubectl(page, `delete pod ${name} --wait=false`);
};

const stopScheduler: Step = async (page) => {
  await command(page, { type: 'fault', fault: 'stop', target: 'kube-scheduler' });
  const untilMs = (await state(page)).nowMs + LEASE_EXPIRED_MS;
  await waitForGuide(page, "the scheduler's Lease to expire", async () => (await state(page)).nowMs > untilMs);
};

export const shopActions: Readonly<Record<string, ShopAction>> = {
  'scale-up': { act: scaleUp },
  'scale-up-again': { prepare: finishScaleUp, act: scaleUp },
  'scale-by-three': { act: (page) => kubectl(page, 'scale deployment shop --replicas=6') },
  'delete-pod': { act: deletePod },
  rollout: { act: (page) => kubectl(page, 'set image deployment/shop *=nginx:1.28') },
  'power-off': {
    act: (page, language) => pressButton(page, { en: englishNext, ko: koreanNext }[language].powerOff),
  },
  'stopped-scheduler': { prepare: stopScheduler, act: scaleUp },
};
