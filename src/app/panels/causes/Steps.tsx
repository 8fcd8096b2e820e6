import { useEffect, useRef } from 'react';
import type { SpanRecord } from '../../../protocol/index.ts';
import { formatSpan, useLanguage, useTexts, whyText } from '../../i18n/index.ts';
import { isIdleFrame } from '../../ui/pending-focus.ts';

export interface StepsProps {
  readonly steps: readonly SpanRecord[];
  readonly at: number;
  readonly onStep: (at: number) => void;
}

const startOf = (span: SpanRecord): number => ('from' in span ? span.sentUs : span.atUs);
const short = (actor: string): string => actor.replace(/^control-plane\//, '');

/** The chain as a navigable list, with the root cause first. */
export function Steps({ steps, at, onStep }: StepsProps) {
  const { t } = useTexts('causes');
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    const button = list.current?.children[at]?.querySelector('button');
    if (!isIdleFrame()) button?.scrollIntoView({ block: 'nearest' });
    // Move focus to the current step during keyboard navigation.
    if (list.current?.contains(document.activeElement)) button?.focus({ preventScroll: true });
  }, [at]);
  const firstUs = steps[0] ? startOf(steps[0]) : 0;
  return (
    <ol ref={list} className="causes__steps" aria-label={t('chain')}>
      {steps.map((step, index) => (
        <li key={step.id}>
          <button
            type="button"
            className={`causes__step causes__step--${step.kind}`}
            tabIndex={index === at ? 0 : -1}
            {...(index === at ? { 'aria-current': 'step' as const } : {})}
            onClick={() => onStep(index)}
          >
            <time>{index === 0 ? '0' : `+${formatSpan(startOf(step) - firstUs)}`}</time>
            <Words step={step} />
          </button>
        </li>
      ))}
    </ol>
  );
}

function Words({ step }: { readonly step: SpanRecord }) {
  const language = useLanguage();
  const { t } = useTexts('causes');
  if ('from' in step) {
    return (
      <span>
        <b>
          {step.method} {step.about}
        </b>
        <i>
          {short(step.from)} → {short(step.to)}
        </i>
      </span>
    );
  }
  return (
    <span>
      <b>
        {step.kind === 'why'
          ? whyText(language, step.method, step.params, step)
          : step.kind === 'commit'
            ? t('commit', { key: step.about })
            : `${step.method} ${step.about}`}
      </b>
      <i>{step.actor === 'users/you' ? t('you') : short(step.actor)}</i>
    </span>
  );
}
