import { useEffect, type MouseEvent } from 'react';
import { targetIn } from '../guide/document/useFocus.ts';
import { useTexts } from '../i18n/index.ts';
import { store } from '../state/index.ts';
import { isIdleFrame } from '../ui/pending-focus.ts';
import { showGuide } from './column/panes.ts';

const findGuide = (): HTMLElement | null => document.querySelector('.column__guide');

/** Following the link would add an entry to the browser's history. */
function focusStage(event: MouseEvent): void {
  event.preventDefault();
  document.getElementById('stage')?.focus();
}

function focusNextAction(): void {
  showGuide();
  requestAnimationFrame(() => {
    const guide = findGuide();
    if (guide) (targetIn(guide) ?? guide).focus();
  });
}

/** Makes Tab start in the guide. Browsers continue from the element that last had the focus, so none has to keep it. */
function startTabbingInGuide(): void {
  if (document.activeElement !== document.body || isIdleFrame()) return;
  const guide = findGuide();
  guide?.focus({ preventScroll: true });
  guide?.blur();
}

/** The keyboard's ways past the top bar. */
export function SkipLinks({ onShowText }: { readonly onShowText: () => void }) {
  const { t } = useTexts('shell');
  useEffect(startTabbingInGuide, []);
  return (
    <>
      {!store().options.embedded && (
        <button className="skip" onClick={focusNextAction}>
          {t('skipToGuide')}
        </button>
      )}
      <a className="skip" href="#stage" onClick={focusStage}>
        {t('skipToStage')}
      </a>
      <button className="skip" onClick={onShowText}>
        {t('asText')}
      </button>
    </>
  );
}
