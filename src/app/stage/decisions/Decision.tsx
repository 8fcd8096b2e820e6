import { useContext } from 'react';
import type { MarkRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { classNames } from '../class-names.ts';
import { useMotion, type Motion } from '../motion.ts';
import { NamesContext } from '../useNames.ts';
import './decisions.css';

export interface DecisionText {
  /** Who decided, or about what. */
  readonly title: string;
  /** What it found. */
  readonly finding: string;
  /** What it did about that. */
  readonly action: string;
}

interface DecisionProps extends DecisionText {
  readonly mark: MarkRecord;
  /** Whether it is still in effect. Otherwise it is gray, and its finding is marked as past. */
  readonly current: boolean;
  /** How many lines there is room for. */
  readonly lines: number;
}

const pulse = (_: number, before: number | undefined): Motion | undefined =>
  before === undefined ? undefined : 'nudge';

/** A component's latest decision, in up to three lines. */
export function Decision({ mark, title, finding, action, current, lines }: DecisionProps) {
  const { t } = useTexts('mechanism');
  const { prefix } = useContext(NamesContext);
  return (
    <div
      ref={useMotion<HTMLDivElement, number>(mark.id, pulse)}
      className={classNames('decision', current && 'decision--current', lines < 3 && 'decision--brief')}
      title={`${title}: ${finding} → ${action}`}
    >
      {lines >= 3 && <span>{title.replace(prefix, '')}</span>}
      {lines >= 2 && (
        <span>
          {!current && `${t('earlier')} `}
          <b>{finding}</b>
        </span>
      )}
      <span>→ {action.replace(prefix, '')}</span>
    </div>
  );
}
