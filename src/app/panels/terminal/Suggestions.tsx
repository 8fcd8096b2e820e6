import { useEffect, useRef } from 'react';
import { useTexts } from '../../i18n/index.ts';
import type { Offer } from './useCompletion.ts';

const MOST = 200;

/** Lists completions like bash does. Tab cycles through them. */
export function Suggestions({ offer }: { readonly offer: Offer }) {
  const { t } = useTexts('terminal');
  const list = useRef<HTMLUListElement>(null);
  const { completions, chosen } = offer;
  useEffect(() => void list.current?.children[chosen]?.scrollIntoView({ block: 'nearest' }), [chosen]);
  return (
    <div className="card card--floating suggestions">
      <p className="visually-hidden" role="status">
        {chosen < 0 ? t('completionCount', { count: completions.length }) : completions[chosen]?.text}
      </p>
      <ul ref={list} className="suggestions__list" aria-label={t('completions')} tabIndex={-1}>
        {completions.slice(0, MOST).map(({ text }, i) => (
          <li key={text} className={`suggestions__one ${i === chosen ? 'suggestions__one--chosen' : ''}`}>
            {text}
          </li>
        ))}
      </ul>
    </div>
  );
}
