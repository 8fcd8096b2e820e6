// What a user can do next. Lessons, faults, menus and buttons come from the page's own registries, so a new one is played
// without a change here.
import { fireEvent, renderHook } from '@testing-library/react';
import { vi } from 'vitest';
import { translate } from '../../src/app/i18n/index.ts';
import { contributedCode } from '../../src/app/feature-api/index.ts';
import { entryIn } from '../../src/app/shell/history/place.ts';
import type { Choice, PageActions } from '../../src/app/shell/palette/choice.ts';
import { generalChoices } from '../../src/app/shell/palette/general-choices.ts';
import { faultChoices } from '../../src/app/shell/palette/object-choices.ts';
import { usePageActions } from '../../src/app/shell/usePageActions.ts';
import { explain } from '../../src/app/kit/gestures/actions.ts';
import { actionItems } from '../../src/app/kit/gestures/menu-items.ts';
import { targetAt } from '../../src/app/kit/gestures/targets.ts';
import { isPast, store, type Target } from '../../src/app/state/index.ts';
import { labelOf, moreButton } from '../harness/app/offers.ts';
import { hasStalledReplay } from '../harness/app/worker.ts';
import { READS, writes } from './lines.ts';
import type { Visit } from './visit.ts';

export interface Step {
  /** Names the step in a script, such as `fault power-off node-2`. */
  readonly line: string;
  readonly run: () => unknown;
  /** Steps with the same group share one chance of being picked, so that forty pods don't crowd out one node. */
  readonly group?: string;
}

interface Source {
  /** How often it's picked, relative to the others. */
  readonly weight: number;
  /** Whether its steps set the clock themselves. Any other step is taken while the clock runs. */
  readonly ownsClock?: boolean;
  readonly steps: (visit: Visit) => readonly Step[];
}

let pageActions: PageActions;

export async function loadRegistries(): Promise<void> {
  await contributedCode('palette').load();
  const { result, unmount } = renderHook(usePageActions);
  pageActions = result.current;
  unmount();
}

const stepOf = ({ id, run }: Choice): Step => ({ line: id, run, group: id.split(' ', 2).join(' ') });
const general = (ids: RegExp): Step[] =>
  generalChoices(store().settings.getState().language, pageActions, () => {})
    .filter(({ id }) => ids.test(id))
    .map(stepOf);

const faults = (isRepair: boolean): Step[] =>
  faultChoices()
    .filter(({ words }) => words!.includes('repair') === isRepair)
    .map((choice) => ({ ...stepOf(choice), line: choice.hint! }));

function drawnTargets(): Target[] {
  const targets = [...document.querySelectorAll('#stage [data-target]')].flatMap((one) => targetAt(one)?.target ?? []);
  return [...new Map(targets.map((target) => [target.key, target])).values()];
}

const kindOf = ({ kind, key }: Target): string => (kind === 'actor' ? kind : key.split('/')[0]!);

const menuSteps = (): Step[] =>
  drawnTargets().flatMap((target) =>
    actionItems(target, translate('stage')).flatMap((item) =>
      !('onSelect' in item) || item.disabled
        ? []
        : { line: `menu ${target.key}: ${item.label}`, run: item.onSelect, group: kindOf(target) },
    ),
  );

const buttons = (selector: string): Step[] =>
  [...document.querySelectorAll<HTMLElement>(selector)]
    .filter((button) => !button.matches(':disabled, [aria-disabled=true], [aria-haspopup]'))
    .map((button) => ({
      line: `press ${button.getAttribute('aria-label') ?? button.textContent.trim()}`,
      run: () => fireEvent.click(button),
      group: button.className,
    }));

const openMoreSteps = (): Step[] =>
  moreButton()?.getAttribute('aria-expanded') === 'false'
    ? [{ line: 'open Other actions', run: () => moreButton() && fireEvent.keyDown(moreButton()!, { key: 'Enter' }) }]
    : [];

/** The items of the guide's ⋯ menu while it's open, or those of its open submenu. */
const moreSteps = (): Step[] =>
  moreButton()?.getAttribute('aria-expanded') !== 'true'
    ? []
    : [...([...document.querySelectorAll('[role=menu]')].at(-1)?.querySelectorAll('[role=menuitem]') ?? [])].map(
        (item) => ({ line: `select ${labelOf(item)}`, run: () => fireEvent.click(item) }),
      );

const loadSteps = (): Step[] =>
  [...document.querySelectorAll('.load-slider [role=slider]')].flatMap((thumb) =>
    ['Home', 'PageDown', 'PageUp', 'End'].map((key) => ({
      line: `load ${key}`,
      run: () => fireEvent.keyDown(thumb, { key }),
    })),
  );

const stepSteps = (): Step[] =>
  [...document.querySelectorAll('.account__steps li > button, #stage .step-number[aria-label]')].map((button) => {
    const group = button.matches('.step-number') ? 'stage' : 'guide';
    return { line: `step ${button.textContent} in the ${group}`, run: () => fireEvent.click(button), group };
  });

const momentSteps = (): Step[] =>
  (store().stepView.moment ? ['ArrowDown', 'ArrowRight', 'ArrowUp', 'Escape'] : []).map((key) => ({
    line: `key ${key}`,
    run: () => fireEvent.keyDown(document.activeElement!, { key }),
  }));

/** A preset gets a random seed. Vitest needs real random numbers too, so they're replaced only during the call. */
const withFixedSeed = (step: Step): Step => ({
  ...step,
  run: () => {
    const random = vi.spyOn(Math, 'random').mockReturnValueOnce(0.5);
    step.run();
    random.mockRestore();
  },
});

const isPresent = (): boolean => !isPast(store().playback.getState());

const usual: Readonly<Record<string, Source>> = {
  fault: { weight: 10, steps: () => faults(false) },
  repair: { weight: 7, steps: () => faults(true) },
  menu: { weight: 10, steps: menuSteps },
  build: { weight: 4, steps: () => general(/^build /) },
  change: { weight: 3, steps: () => general(/^change /) },
  scale: { weight: 4, steps: () => buttons('#stage .workload button:not([data-target])') },
  load: { weight: 4, steps: loadSteps },
  guide: { weight: 9, steps: () => buttons('.guide button') },
  step: { weight: 6, steps: stepSteps },
  moment: { weight: 40, steps: momentSteps },
  more: { weight: 9, steps: openMoreSteps },
  select: { weight: 400, steps: moreSteps },
  write: {
    weight: 7,
    steps: () =>
      writes().map(([group, line]) => ({ line: `type ${line}`, group, run: () => store().type(`${line}\n`) })),
  },
  read: {
    weight: 6,
    ownsClock: true,
    steps: (visit) => (isPresent() ? READS.map((line) => ({ line: `read ${line}`, run: () => visit.read(line) })) : []),
  },
  wait: {
    weight: 24,
    ownsClock: true,
    steps: (visit) =>
      [1, 2, 5, 10, 20, 45, 120].map((seconds) => ({ line: `wait ${seconds}`, run: () => visit.wait(seconds) })),
  },
  inspect: {
    weight: 5,
    steps: () =>
      drawnTargets().map((target) => ({
        line: `inspect ${target.key}`,
        run: () => explain(target),
        group: kindOf(target),
      })),
  },
  view: { weight: 3, steps: () => general(/^action (view-|panel-|rail-|explore$|stage$|text$)/) },
  home: {
    weight: 4,
    steps: () => (store().view.getState().name === 'cluster' ? [] : general(/^action view-cluster$/)),
  },
  history: {
    weight: 4,
    steps: () =>
      (['back', 'forward'] as const)
        // Earlier entries are those of other tests.
        .filter((line) => line === 'forward' || entryIn(history.state)!.index > 0)
        .map((line) => ({ line, run: () => history[line]() })),
  },
  language: { weight: 2, steps: () => general(/^action language$/) },
  seek: {
    weight: 4,
    ownsClock: true,
    steps: (visit) => [1, 2, 4, 8].map((steps) => ({ line: `rewind ${steps}`, run: () => visit.rewind(steps) })),
  },
  present: { weight: 30, ownsClock: true, steps: () => general(/^action present-time$/) },
  undo: {
    weight: 4,
    steps: () => [
      { line: 'undo', run: () => void store().branches.undo() },
      ...(store().playback.getState().undone.length > 0
        ? [{ line: 'redo', run: () => void store().branches.redo() }]
        : []),
    ],
  },
  reload: { weight: 2, ownsClock: true, steps: (visit) => [{ line: 'reload', run: () => visit.reload() }] },
  enter: {
    weight: 2,
    steps: () => general(/^(lesson|story) /).map((step) => ({ ...step, group: step.line.split(' ')[0]! })),
  },
  // The larger presets take too long to replay.
  preset: {
    weight: 1,
    steps: () => general(/^preset (shop|minikube|one|three|live-.*)$/).map(withFixedSeed),
  },
  close: {
    weight: 100,
    steps: () =>
      [...document.querySelectorAll('[role=dialog]')].map((dialog) => ({
        line: 'close the dialog',
        run: () => fireEvent.keyDown(dialog, { key: 'Escape' }),
      })),
  },
  leave: { weight: 35, steps: () => buttons('.guide__tools button').slice(-1) },
  slowly: { weight: 12, steps: (visit) => replaySteps(visit).map((step) => onSlowHost(visit, step)) },
  storage: {
    weight: 3,
    ownsClock: true,
    steps: (visit) => [
      { line: visit.isStorageBroken ? 'repair storage' : 'break storage', run: () => visit.toggleStorage() },
      ...(visit.isStorageBroken ? [] : [{ line: 'reload without storage', run: () => visit.reload(true) }]),
    ],
  },
};

/** The steps that start another cluster or a replay. In the past, every fault does. */
const replaySteps = (visit: Visit): Step[] => [
  ...['undo', 'enter', 'preset', ...(isPresent() ? [] : ['fault'])].flatMap((name) =>
    usual[name]!.steps(visit).map((step) => ({ ...step, group: name })),
  ),
  ...buttons('.guide button').filter(({ line }) => /Rewind|되감/.test(line)),
];

const onSlowHost = (visit: Visit, step: Step): Step => ({
  ...step,
  line: `slowly ${step.line}`,
  run: () => (visit.slowDown(), step.run()),
});

/** What an impatient user does while the host is slow. */
const impatient: Readonly<Record<string, Source>> = {
  ...Object.fromEntries(
    ['fault', 'menu', 'build', 'scale', 'load', 'guide', 'write', 'undo', 'preset', 'reload', 'close'].map((name) => [
      name,
      usual[name]!,
    ]),
  ),
  finish: { weight: 14, steps: (visit) => [{ line: 'finish the replay', run: () => visit.speedUp() }] },
  cancel: { weight: 10, steps: () => buttons('.progress button') },
};

export const sourcesNow = (): typeof usual => (hasStalledReplay() ? impatient : usual);
