// What a user can do next in a real browser. Clicks go to whatever the page shows, so a new control needs no change here.
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { entryIn, type Place } from '../../../src/app/shell/history/place.ts';
import { command, isLoaded, state } from '../steps.ts';
import type { Control } from './survey.ts';

export interface Step {
  readonly line: string;
  /** `request`: it may open another view. `history`: it's Back, Forward or a reload. */
  readonly kind: 'request' | 'history' | 'other';
  readonly run: () => Promise<unknown>;
}

export type Pick = <T>(all: readonly T[]) => T;

export const PHONES = [
  { width: 360, height: 640 },
  { width: 390, height: 844 },
  { width: 844, height: 390 },
] as const;

export const SIZES = [
  { width: 1280, height: 720 },
  { width: 390, height: 664 },
  { width: 1024, height: 768 },
  { width: 1920, height: 1080 },
  { width: 768, height: 1024 },
  { width: 360, height: 740 },
  ...PHONES,
] as const;

/** These take minutes, or open another window. */
const AVOIDED = /\d00 nodes|노드 [\d,]+00개|notes|노트|record|녹화|video|동영상/i;

const COMMANDS = [
  { type: 'fault', fault: 'power-off', target: 'node-2' },
  { type: 'fault', fault: 'power-on', target: 'node-2' },
  { type: 'fault', fault: 'stop', target: 'control-plane/kube-scheduler' },
  { type: 'fault', fault: 'stop', target: 'control-plane/kube-apiserver' },
  { type: 'traffic', service: 'shop', requestsPerSecond: 300 },
  { type: 'kubectl', line: 'scale deployment shop --replicas=8' },
  { type: 'kubectl', line: 'set image deployment/shop *=nginx:oops' },
  { type: 'kubectl', line: 'set selector service shop app=nothing' },
  { type: 'kubectl', line: 'run crash --image=busybox:1.36 -- false' },
];

export const entryOf = async (page: Page) => entryIn(await page.evaluate(() => history.state as unknown));

/** Lessons, stories and slides run the clock and change the view by themselves. */
export const isFreePlay = ({ open }: Place): boolean =>
  ['lesson', 'attempt', 'story', 'presentation'].every((name) => open[name] === undefined);

/** A question to a cluster that is being replaced is interrupted, and then goes to the new one. */
export const stateOf = (page: Page): ReturnType<typeof state> =>
  state(page).catch((error: Error) => (error.message.includes('Interrupted') ? stateOf(page) : Promise.reject(error)));

/** Picks the area first, so that forty pods don't crowd out the top bar. */
function click(page: Page, controls: readonly Control[], pick: Pick, hasTouch: boolean): Step | undefined {
  const allowed = controls.filter(({ name }) => !AVOIDED.test(name));
  const area = pick([...new Set(allowed.map((one) => one.area))]);
  const control = pick(allowed.filter((one) => one.area === area)) as Control | undefined;
  if (!control) return undefined;
  const { name, x, y } = control;
  const run = () => (hasTouch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y));
  return { line: `click ${name}`, kind: 'request', run };
}

export function act(page: Page, what: object): Step {
  // A command may wait for a component that is down, so it isn't awaited.
  const run = async () => void command(page, what).catch(() => undefined);
  return { line: `command ${JSON.stringify(what)}`, kind: 'other', run };
}

/** Runs the clock ahead, and then as before. */
export function wait(page: Page, seconds: number): Step {
  const run = async () => {
    const { nowMs, seed, branch } = await stateOf(page);
    const toMs = Math.ceil(nowMs) + seconds * 1_000;
    await command(page, { type: 'advance', toUs: toMs * 1_000 });
    // A rewind or another cluster that was still on its way ends the wait.
    const hasEnded = (now: Awaited<ReturnType<typeof state>>) =>
      now.nowMs >= toMs || now.seed !== seed || now.branch !== branch;
    await expect.poll(async () => hasEnded(await stateOf(page)), { timeout: 60_000 }).toBe(true);
    await command(page, { type: 'play' });
  };
  return { line: `wait ${seconds} s`, kind: 'other', run };
}

export async function nextStep(page: Page, controls: readonly Control[], pick: Pick, hasTouch: boolean): Promise<Step> {
  const entry = (await entryOf(page))!;
  const isFree = isFreePlay(entry);
  const size = pick(SIZES);
  const resize: Step = {
    line: `resize to ${size.width}x${size.height}`,
    kind: 'other',
    run: () => page.setViewportSize(size),
  };
  const clicked = click(page, controls, pick, hasTouch);
  const go = (line: 'back' | 'forward'): Step => ({
    line,
    kind: 'history',
    run: () => page.evaluate((button) => history[button](), line),
  });
  const weighted: readonly (readonly [number, Step | undefined | false])[] = [
    [22, clicked],
    [5, isFree && act(page, pick(COMMANDS))],
    [3, isFree && wait(page, pick([10, 60]))],
    [5, entry.index > 0 && go('back')],
    [2, go('forward')],
    // A presentation has the full screen.
    [3, entry.open['presentation'] === undefined && resize],
    [1, { line: 'press Escape', kind: 'request', run: () => page.keyboard.press('Escape') }],
    [1, { line: 'reload', kind: 'history', run: () => page.reload().then(() => waitForCluster(page)) }],
  ];
  return pick(weighted.flatMap(([weight, step]) => (step ? Array<Step>(weight).fill(step) : [])));
}

export async function waitForCluster(page: Page): Promise<void> {
  await page.waitForFunction(() => 'kubeglass' in window);
  await isLoaded(page);
}
