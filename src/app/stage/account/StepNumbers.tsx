import { useMemo } from 'react';
import type { ActionRecord } from '../../../protocol/index.ts';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { nodeNameOf, type World } from '../../state/index.ts';
import { classNames } from '../class-names.ts';
import type { Routes } from '../layout/route.ts';
import { useMotion, type Motion } from '../motion.ts';
import { NUMBER_WIDTH, placeNumbers, type PlacedNumber } from './number-places.ts';
import { StepMessages } from './StepMessages.tsx';
import { doneSteps, type ListedStep } from './steps.ts';
import { nextActorOf } from './under-way.ts';
import { shownAction, useStageValue } from './useShownAction.ts';
import { useStepSelection } from './useStepSelection.ts';

/** The numbers of "What happened", each on the actor of its step. */
export function StepNumbers({ routes }: { readonly routes: Routes }) {
  const action = useStageValue((store) => shownAction(store, 'steps'));
  return action && <Numbers key={action.id} action={action} routes={routes} />;
}

/** A pod that acts, as one does that makes requests wait, has its number on its node. */
function hostOf(actor: string, world: World): string {
  const pod = actor.startsWith('pods/') && world.object(actor);
  return pod ? `nodes/${nodeNameOf(pod)}` : actor;
}

function Numbers({ action, routes }: { readonly action: ActionRecord; readonly routes: Routes }) {
  const language = useLanguage();
  const { isInClass, world } = useAppStore();
  const steps = useMemo(() => doneSteps(action, { language, hidesNames: isInClass }), [action, language, isInClass]);
  const [selected, toggle] = useStepSelection(action.id, steps);
  const chosen = steps.find(({ id }) => id === selected);
  const next = useStageValue((store) => nextActorOf(store, action));
  const numbered = steps
    .map(({ step }) => step!.actors.map((actor) => hostOf(actor, world)))
    .concat(next === undefined ? [] : [[next]]);
  const current = chosen ? steps.indexOf(chosen) + 1 : action.result ? 0 : numbered.length;
  return (
    <>
      {chosen?.step && <StepMessages messages={chosen.step.messages} routes={routes} />}
      {placeNumbers(routes, numbered).map((placed) => (
        <StepNumber
          key={`${placed.number} ${placed.copy}`}
          {...placed}
          step={steps[placed.number - 1]}
          isCurrent={placed.number === current}
          isSelected={chosen !== undefined && placed.number === current}
          isNew={!action.result}
          onSelect={toggle}
        />
      ))}
    </>
  );
}

interface StepNumberProps extends PlacedNumber {
  /** Undefined while the step is still under way. */
  readonly step: ListedStep | undefined;
  readonly isCurrent: boolean;
  readonly isSelected: boolean;
  readonly isNew: boolean;
  readonly onSelect: (id: string) => void;
}

const enter = (isNew: boolean, before: boolean | undefined): Motion | undefined =>
  isNew && before === undefined ? 'enter' : undefined;

function StepNumber({ number, step, x, y, copy, isCurrent, isSelected, isNew, onSelect }: StepNumberProps) {
  const { t } = useTexts('mechanism');
  const text = step?.text.replace(/[*`]/g, '');
  return (
    <button
      ref={useMotion<HTMLButtonElement, boolean>(isNew, enter)}
      type="button"
      className="step-number nopan"
      style={{ left: x - NUMBER_WIDTH / 2, top: y - NUMBER_WIDTH / 2 }}
      title={text}
      {...(copy > 0 || !step
        ? { 'aria-hidden': true, tabIndex: -1 }
        : { 'aria-label': t('stepNumber', { number }), 'aria-description': text, 'aria-pressed': isSelected })}
      onClick={() => step && onSelect(step.id)}
    >
      <span className={classNames('number', isCurrent && 'number--now')}>{number}</span>
    </button>
  );
}
