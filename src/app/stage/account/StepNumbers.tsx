import { useMemo } from 'react';
import type { ActionRecord } from '../../../protocol/index.ts';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { classNames } from '../class-names.ts';
import type { Routes } from '../layout/route.ts';
import { useMotion, type Motion } from '../motion.ts';
import { NUMBER_WIDTH, placeNumbers, type PlacedNumber } from './number-places.ts';
import { StepMessages } from './StepMessages.tsx';
import { doneSteps } from './steps.ts';
import { shownAction, useStageValue } from './useShownAction.ts';
import { useStepSelection } from './useStepSelection.ts';

/** The numbers of "What happened", each on the actor of its step. */
export function StepNumbers({ routes }: { readonly routes: Routes }) {
  const action = useStageValue((store) => shownAction(store, 'steps'));
  return action && <Numbers key={action.id} action={action} routes={routes} />;
}

function Numbers({ action, routes }: { readonly action: ActionRecord; readonly routes: Routes }) {
  const language = useLanguage();
  const { isInClass } = useAppStore();
  const steps = useMemo(() => doneSteps(action, { language, hidesNames: isInClass }), [action, language, isInClass]);
  const [selected, toggle] = useStepSelection(action.id, steps);
  const chosen = steps.find(({ id }) => id === selected);
  const current = chosen ?? (action.result ? undefined : steps.at(-1));
  return (
    <>
      {chosen?.step && <StepMessages messages={chosen.step.messages} routes={routes} />}
      {placeNumbers(routes, steps).map((placed, index, all) => (
        <StepNumber
          key={`${placed.step.id} ${index - all.findIndex(({ step }) => step === placed.step)}`}
          {...placed}
          isCurrent={placed.step === current}
          isSelected={placed.step === chosen}
          isNew={!action.result}
          onSelect={toggle}
        />
      ))}
    </>
  );
}

interface StepNumberProps extends PlacedNumber {
  readonly isCurrent: boolean;
  readonly isSelected: boolean;
  readonly isNew: boolean;
  readonly onSelect: (id: string) => void;
}

const enter = (isNew: boolean, before: boolean | undefined): Motion | undefined =>
  isNew && before === undefined ? 'enter' : undefined;

function StepNumber({ number, step, x, y, isCopy, isCurrent, isSelected, isNew, onSelect }: StepNumberProps) {
  const { t } = useTexts('mechanism');
  const text = step.text.replace(/[*`]/g, '');
  return (
    <button
      ref={useMotion<HTMLButtonElement, boolean>(isNew, enter)}
      type="button"
      className={classNames('step-number nopan', isCurrent && 'step-number--current')}
      style={{ left: x - NUMBER_WIDTH / 2, top: y - NUMBER_WIDTH / 2 }}
      title={text}
      {...(isCopy
        ? { 'aria-hidden': true, tabIndex: -1 }
        : { 'aria-label': t('stepNumber', { number }), 'aria-description': text, 'aria-pressed': isSelected })}
      onClick={() => onSelect(step.id)}
    >
      <span>{number}</span>
    </button>
  );
}
