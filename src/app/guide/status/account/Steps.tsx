import { useEffect, useId, useRef } from 'react';
import type { ActionKind } from '../../../../protocol/index.ts';
import { useTexts } from '../../../i18n/index.ts';
import { nextActorOf } from '../../../stage/account/under-way.ts';
import { useStageValue } from '../../../stage/account/useShownAction.ts';
import { useStepSelection } from '../../../stage/account/useStepSelection.ts';
import { StepText } from './StepText.tsx';
import { isRepeating, type ListedStep } from '../../../stage/account/steps.ts';
import { CommandLine } from '../../document/CommandLine.tsx';
import { useFollowStep } from './useFollowStep.ts';
import './account.css';

const numberLook = (state: string, isNow: boolean): string =>
  isNow ? 'number--now' : state === 'done' ? '' : 'number--next';

interface StepsProps {
  readonly action: number;
  readonly kind: ActionKind;
  readonly steps: readonly ListedStep[];
  /** Names the action, where the headline is about something else. */
  readonly heading?: string | undefined;
  /** The command that caused the action. */
  readonly line?: string | undefined;
  /** Whether more steps may follow. The latest one is then marked. */
  readonly isGrowing: boolean;
}

/** The numbered list "What happened". Selecting a step highlights its actor and objects, and draws its messages. */
export function Steps({ action, kind, steps, heading, line, isGrowing }: StepsProps) {
  const { t } = useTexts('account');
  const prefix = useId();
  const [selected, toggle] = useStepSelection(action, steps);
  const isNextUnderWay = useStageValue(
    (store) => nextActorOf(store, store.world.get('actions', String(action))) !== undefined,
  );
  const latest = steps.findLast(({ state }) => isNextUnderWay || state !== 'next');
  const isUnlisted = useStageValue(({ world }) => isRepeating(world.get('actions', String(action))));
  const current = isGrowing && !isUnlisted ? latest?.id : undefined;
  const root = useRef<HTMLDivElement>(null);
  useFollowStep(root, isGrowing ? `${latest?.id} ${steps.length}` : undefined);
  // A step can be selected on the stage, while its text is out of view.
  useEffect(
    () =>
      void root.current!.querySelector('li > [aria-pressed=true]')?.parentElement!.scrollIntoView({ block: 'nearest' }),
    [selected],
  );
  return (
    <div ref={root} className="account" data-kind={kind} data-growing={isGrowing || undefined}>
      <p className="account__heading" data-optional={heading === undefined || undefined}>
        {heading ?? t('label')}
      </p>
      {line && <CommandLine line={line} />}
      <ol className="account__steps" aria-label={t('label')}>
        {steps.map(({ id, text, state, step }, index) => (
          // The button is the keyboard's way to select. The text can't be inside it, because it has buttons of its own.
          <li
            key={id}
            data-state={state}
            aria-current={id === current ? 'step' : undefined}
            onClick={({ target }) => {
              if (!(target as Element).closest('.account__text button')) toggle(id);
            }}
          >
            <button
              type="button"
              className={`number ${numberLook(state, id === selected || (id === current && state !== 'blocked'))}`}
              aria-pressed={id === selected}
              id={`${prefix}-number-${index}`}
              aria-labelledby={`${prefix}-number-${index} ${prefix}-${index}`}
            >
              {index + 1}
            </button>
            <span id={`${prefix}-${index}`} className="account__text">
              <StepText text={text} step={step} />
            </span>
          </li>
        ))}
      </ol>
    </div>
  );
}
