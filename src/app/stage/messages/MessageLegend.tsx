import { useEffect, useState, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import type { MessageKind } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore, viewUs } from '../../state/index.ts';
import { messageKinds, MessageShape } from '../../kit/components/message-symbols.tsx';

const COUNT_EVERY_MS = 500;
const WINDOW_US = 1_000_000;

/** Lists the message kinds, each with its symbol, its count in the last virtual second, and a toggle. */
export function MessageLegend({ onCatch }: { readonly onCatch: () => void }) {
  const { t } = useTexts('stage');
  const { settings } = useAppStore();
  const hidden = useStore(settings, (state) => state.hiddenMessages);
  const counts = useCounts();
  const [open, setOpen] = useState(false);
  const toggle = (kind: MessageKind): void =>
    settings
      .getState()
      .change({ hiddenMessages: hidden.includes(kind) ? hidden.filter((other) => other !== kind) : [...hidden, kind] });
  return (
    <div className={`card messages ${open ? 'messages--open' : ''}`} role="group" aria-label={t('messages.title')}>
      <button type="button" className="messages__title" aria-expanded={open} onClick={() => setOpen(!open)}>
        {t('messages.title')}
      </button>
      {messageKinds.map((kind) => (
        <button
          key={kind}
          type="button"
          className="messages__kind"
          style={{ '--kind': `var(--message-${kind})` } as CSSProperties}
          aria-label={t(`message.${kind}`)}
          aria-pressed={!hidden.includes(kind)}
          title={t(hidden.includes(kind) ? 'messages.show' : 'messages.hide', { count: counts[kind] ?? 0 })}
          onClick={() => toggle(kind)}
        >
          <MessageShape kind={kind} />
          <span className="messages__name">{t(`message.${kind}`)}</span>
          <i className="messages__count" data-text={counts[kind] ?? 0} />
        </button>
      ))}
      <button type="button" className="messages__catch" title={t('messages.catchHint')} onClick={onCatch}>
        {t('messages.catch')}
      </button>
    </div>
  );
}

function useCounts(): Readonly<Partial<Record<MessageKind, number>>> {
  const { messages, playback } = useAppStore();
  const [counts, setCounts] = useState<Readonly<Partial<Record<MessageKind, number>>>>({});
  useEffect(() => {
    const count = (): void => {
      const untilUs = viewUs(playback.getState());
      const found: Partial<Record<MessageKind, number>> = {};
      for (const { kind } of messages.between(untilUs - WINDOW_US, untilUs)) found[kind] = (found[kind] ?? 0) + 1;
      setCounts((before) => (messageKinds.every((kind) => before[kind] === found[kind]) ? before : found));
    };
    const timer = setInterval(count, COUNT_EVERY_MS);
    return () => clearInterval(timer);
  }, [messages, playback]);
  return counts;
}
