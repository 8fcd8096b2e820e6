import { useEffect, useId, useRef } from 'react';
import { useTexts } from '../../../i18n/index.ts';
import { isRepeating } from '../../../kit/steps/steps.ts';
import { nextActorOf } from '../../../kit/steps/under-way.ts';
import { useStageValue } from '../../../kit/steps/useShownAction.ts';
import { useStepSelection } from '../../../kit/steps/useStepSelection.ts';
import { afterResize } from '../../../ui/watch-size.ts';
import { GlossaryContext, Text, useGlossary } from '../../document/Text.tsx';
import type { StepList } from '../model.ts';
import { useStepKeys } from './useStepKeys.ts';
import { useStepPager } from './useStepPager.tsx';
import './steps.css';

const numberLook = (state: string, isNow: boolean): string =>
  isNow ? 'number--now' : state === 'done' ? '' : 'number--next';

/** The numbered list "What happened". See `selectStep` for what selecting a step does. */
export function Steps({ action, steps, isGrowing }: StepList) {
  const { t } = useTexts('steps');
  const prefix = useId();
  const hasTerms = useGlossary(true);
  const [selected, toggle] = useStepSelection(action, steps);
  const isNextUnderWay = useStageValue(
    (store) => nextActorOf(store, store.world.get('actions', String(action))) !== undefined,
  );
  const latest = steps.findLast(({ state }) => isNextUnderWay || state !== 'next');
  const isUnlisted = useStageValue(({ world }) => isRepeating(world.get('actions', String(action))));
  const current = isGrowing && !isUnlisted && selected === undefined ? latest?.id : undefined;
  const list = useRef<HTMLOListElement>(null);
  useStepKeys(list, { action, steps }, selected);
  // While the list grows, its end stays in view, unless the user has scrolled away. A result is read from the top.
  const isAtEnd = useRef(true);
  useEffect(() => {
    const box = list.current!.closest<HTMLElement>('.status__body');
    if (!box || !isGrowing) return void (box && (box.scrollTop = 0));
    box.onscroll = () => (isAtEnd.current = box.scrollTop + box.clientHeight > box.scrollHeight - 8);
    return afterResize(box, () => void (isAtEnd.current && (box.scrollTop = box.scrollHeight)));
  }, [isGrowing, steps.length]);
  const pager = useStepPager(list, { action, steps }, selected ?? current);
  return (
    <div className="account">
      {pager.earlier}
      <ol ref={list} className="account__steps" aria-label={t('label')} data-growing={isGrowing || undefined}>
        {steps.map(({ id, text, time, state }, index) => (
          // The button is the keyboard's way to select. The text can't be inside it, because it has buttons of its own.
          <li
            key={id}
            data-state={state}
            aria-current={id === current ? 'step' : undefined}
            onClick={({ target }) => {
              if (!(target as Element).closest('.term, .term__card')) toggle(id);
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
              <GlossaryContext value={hasTerms && 'steps'}>
                <Text text={text} />
              </GlossaryContext>
            </span>{' '}
            {time && <span className="account__time">{time}</span>}
          </li>
        ))}
      </ol>
      {pager.later}
    </div>
  );
}
