import { useContext } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { useMotion, type Motion } from '../motion.ts';
import type { Size } from '../../kit/look/geometry.ts';
import { NamesContext } from '../useNames.ts';
import { phraseWidth } from './body.tsx';
import './decisions.css';

export interface DecisionText {
  /** Who decided, or about what. */
  readonly title: string;
  /** What it found. */
  readonly finding?: string | undefined;
  /** What it did about that. */
  readonly action: string;
}

interface DecisionProps extends DecisionText, Size {
  /** Changes with each new decision. */
  readonly id: number;
  /** Whether it is still in effect. Otherwise it is gray, and its finding is marked as past. */
  readonly current: boolean;
}

const LINE = 16;

const pulse = (_: number, before: number | undefined): Motion | undefined =>
  before === undefined ? undefined : 'nudge';

/** A component's latest decision, with as many whole parts as fit: the action, the finding and the title. */
export function Decision({ id, title, finding = '', action, current, width, height }: DecisionProps) {
  const { t } = useTexts('mechanism');
  const { prefix } = useContext(NamesContext);
  const cause = current ? finding : `${t('earlier')} ${finding}`;
  const fits = (...texts: string[]): boolean =>
    texts.reduce((lines, text) => lines + Math.ceil(phraseWidth(text, 12.5) / width), 0) * LINE <= height;
  const parts = [`→ ${action}`, cause, title];
  const isLarge = height >= 62 && parts.every((text) => phraseWidth(text, 14) <= width);
  return (
    <div
      ref={useMotion<HTMLDivElement, number>(id, pulse)}
      className={classNames(
        'decision',
        current && 'decision--current',
        isLarge && 'decision--large',
        height < 32 && 'decision--line',
      )}
      title={`${title}: ${finding} → ${action}`}
    >
      {title !== '' && fits(...parts) && <span>{title.replace(prefix, '')}</span>}
      {finding !== '' && fits(...parts.slice(0, 2)) && (
        <span>
          {!current && `${t('earlier')} `}
          <b>{finding}</b>
        </span>
      )}
      <span>→ {action.replace(prefix, '')}</span>
    </div>
  );
}
