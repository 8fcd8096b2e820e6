import { useViewportStore } from '@xyflow/react';
import { useContext, type SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { useTexts } from '../../i18n/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { clamp } from '../../kit/look/geometry.ts';
import { NumbersContext, type StepNumber } from './numbers.ts';
import './step-numbers.css';

/** The most and the least that a number's button takes, in stage pixels. Every header keeps room for one. */
export const [NUMBER_WIDTH, LEAST_NUMBER_WIDTH] = [24, 21];

export const useNumbersIn = (header: string): StepNumber[] =>
  useStore(
    useContext(NumbersContext),
    useShallow(({ all }) => all.filter((one) => one.header === header)),
  );

interface StepNumbersProps {
  readonly header: string;
  /** The width that they may take, in pixels. The earliest that don't fit are only in the guide. */
  readonly room?: number;
}

/** Without this, the card around a number would be selected or dragged too. */
const keepFromCard = (event: SyntheticEvent): void => event.stopPropagation();

/** The numbers of "What happened" that belong in one header. */
export function StepNumbers({ header, room = NUMBER_WIDTH }: StepNumbersProps) {
  const own = useNumbersIn(header);
  return own.length > 0 && <Row own={own} room={room} />;
}

function Row({ own, room }: { readonly own: readonly StepNumber[]; readonly room: number }) {
  const { t } = useTexts('mechanism');
  const { selected, toggle } = useStore(useContext(NumbersContext));
  // A target needs 24 CSS pixels, which are fewer stage pixels on a magnified stage.
  const size = useViewportStore(({ transform }) =>
    clamp(Math.ceil(NUMBER_WIDTH / transform[2]), LEAST_NUMBER_WIDTH, NUMBER_WIDTH),
  );
  const count = Math.max(1, Math.floor(room / size));
  const last = own.findIndex(({ isCurrent }) => isCurrent);
  const shown = last >= 0 && last < own.length - count ? own.slice(last, last + count) : own.slice(-count);
  return (
    <span className="step-numbers">
      {shown.map(({ number, step, isCopy, isCurrent }) => {
        const text = step?.text.replace(/[*`]/g, '');
        return (
          <button
            key={number}
            type="button"
            className="step-number nopan"
            style={{ width: size, height: size }}
            title={text}
            {...(isCopy || !step
              ? { 'aria-hidden': true, tabIndex: -1 }
              : {
                  'aria-label': t('stepNumber', { number }),
                  'aria-description': text,
                  'aria-pressed': step === selected,
                })}
            onDoubleClick={keepFromCard}
            onKeyDown={(event) => /^(Enter| )$/.test(event.key) && keepFromCard(event)}
            onClick={(event) => (keepFromCard(event), step && toggle(step.id))}
          >
            <span className={classNames('number', isCurrent && 'number--now')}>{number}</span>
          </button>
        );
      })}
    </span>
  );
}
