import { useRef, useState } from 'react';
import { contributedCode } from '../../feature-api/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { takeQuestion } from '../../state/navigation/asked-question.ts';
import { Button } from '../../ui/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import { useScreen } from '../useScreen.ts';

const AskResults = lazy(() => import('../palette/AskResults.tsx').then((module) => module.AskResults), {
  needs: [contributedCode('palette')],
});

/** The box at the top of Learn. Its results appear below it while the user types. */
export function AskBox() {
  const { t } = useTexts('search');
  const [query, setQuery] = useState(takeQuestion);
  const [isBrowsing, setBrowsing] = useState(false);
  const toggle = useRef<HTMLButtonElement>(null);
  const ask = (question: string): void => {
    setQuery(question);
    // The list that had the focus is replaced by a shorter one.
    toggle.current!.focus();
    toggle.current!.scrollIntoView({ block: 'center' });
  };
  const { isPhone } = useScreen();
  const listsAll = isBrowsing && query.trim() === '';
  return (
    <div role="search" className="ask">
      <input
        type="search"
        aria-label={t('ask')}
        placeholder={t(isPhone ? 'ask' : 'askExample')}
        value={query}
        onFocus={AskResults.prefetch}
        onChange={({ target }) => (setQuery(target.value), setBrowsing(false))}
      />
      <Button ref={toggle} look="quiet" aria-expanded={listsAll} onClick={() => (setBrowsing(!listsAll), setQuery(''))}>
        {t('allAnswers')}
      </Button>
      {(listsAll || query.trim() !== '') && <AskResults query={query.trim()} onAsk={ask} />}
    </div>
  );
}
