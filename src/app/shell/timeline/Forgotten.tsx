import { useState } from 'react';
import { clockText, useTexts } from '../../i18n/index.ts';
import { Icon } from '../../ui/index.ts';
import { lazy } from '../../ui/lazy.tsx';

const Replay = lazy(() => import('./Replay.tsx').then((module) => module.Replay));

/** Marks the start of the timeline once older history has been discarded, and offers to replay that history. */
export function Forgotten({ earliestUs }: { readonly earliestUs: number }) {
  const { t } = useTexts('timeline');
  const [open, setOpen] = useState(false);
  const text = t('forgotten', { time: clockText(earliestUs) });
  return (
    <>
      <button
        type="button"
        className="timeline__forgotten"
        aria-label={text}
        title={text}
        onClick={() => setOpen(true)}
      >
        <Icon name="chevronLeft" size={14} />
      </button>
      {open && <Replay onClose={() => setOpen(false)} />}
    </>
  );
}
