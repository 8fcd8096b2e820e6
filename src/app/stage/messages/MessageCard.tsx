import { useEffect, useRef, type CSSProperties } from 'react';
import { useStore } from 'zustand';
import type { MarkRecord, SpanRecord } from '../../../protocol/index.ts';
import { formatSpan, useLanguage, useTexts, whyText } from '../../i18n/index.ts';
import { type FieldChange, useAppStore, useLocked } from '../../state/index.ts';
import { rewindsToDrop } from '../../state/time/playback.ts';
import { Button, Icon, IconButton } from '../../ui/index.ts';
import { completeFocusRequest } from '../../ui/pending-focus.ts';
import type { MarkerPicker, Caught } from './MarkerPicker.ts';
import { useMessageStory } from './useMessageStory.ts';

/** Describes a caught message: its method, object, route, cause and changes. When pinned, it also offers actions. */
export function MessageCard({
  caught: { marker, x, y, pinned, out },
  catcher,
}: {
  readonly caught: Caught;
  readonly catcher: MarkerPicker | null;
}) {
  const { t } = useTexts('stage');
  const language = useLanguage();
  const { message } = marker;
  const story = useMessageStory(message);
  const rewinds = useStore(useAppStore().playback, (state) => rewindsToDrop(state, message));
  const time = formatSpan(message.receivedUs - message.sentUs);
  const fate =
    message.fate === 'held'
      ? t('message.held')
      : message.fate === 'lost'
        ? t('message.lost')
        : t('message.flight', { time });
  const classes = [
    'card card--floating token-card',
    x > 600 ? 'token-card--left' : '',
    pinned ? 'token-card--pinned' : '',
    out ? 'token-card--out' : '',
  ];
  return (
    <div
      className={classes.filter(Boolean).join(' ')}
      style={
        { left: x, top: y, '--rise': `max(-50%, ${-y}px)`, '--kind': `var(--message-${message.kind})` } as CSSProperties
      }
      role="group"
      aria-label={`${t(`message.${message.kind}`)}: ${message.method} ${message.about}`}
    >
      <p className="token-card__kind">
        {t(`message.${message.kind}`)} · {fate}
      </p>
      <p className="token-card__method mono">{message.method}</p>
      {message.about !== '' && <p className="mono">{message.about}</p>}
      <p className="token-card__way mono">
        {message.from} → {message.to}
      </p>
      {story && story.changes.length > 0 && <Changes changes={story.changes} />}
      {story?.cause && (
        <p className="token-card__cause">
          {t('message.cause')} {wordsFor(story.cause, language)}
        </p>
      )}
      {out && <p className="token-card__out">{t('messages.dropHint')}</p>}
      {(out || pinned) && rewinds && <p className="token-card__cause">{t('messages.dropRewinds')}</p>}
      {pinned && catcher && <Actions catcher={catcher} />}
    </div>
  );
}

function Changes({ changes }: { readonly changes: readonly FieldChange[] }) {
  return (
    <ul className="token-card__changes mono">
      {changes.map(({ path, before, after }) => (
        <li key={path}>
          {path}: {before === undefined ? '' : `${short(before)} → `}
          <b>{after === undefined ? '∅' : short(after)}</b>
        </li>
      ))}
    </ul>
  );
}

const short = (json: string): string => (json.length > 48 ? `${json.slice(0, 45)}…` : json);

function Actions({ catcher }: { readonly catcher: MarkerPicker }) {
  const { t } = useTexts('stage');
  const first = useRef<HTMLButtonElement>(null);
  useEffect(() => completeFocusRequest(first.current), []);
  return (
    <div className="token-card__actions">
      <Button ref={first} look="primary" onClick={() => catcher.follow()}>
        {t('messages.follow')}
      </Button>
      {!useLocked() && (
        <Button look="danger" onClick={() => catcher.drop()}>
          {t('messages.drop')}
        </Button>
      )}
      <Button title={`${t('messages.next')} (M)`} onClick={() => catcher.next()}>
        {t('messages.next')}
      </Button>
      <IconButton label={t('messages.release')} onClick={() => catcher.release()}>
        <Icon name="close" />
      </IconButton>
    </div>
  );
}

const isMark = (span: SpanRecord): span is MarkRecord => 'actor' in span;

function wordsFor(span: SpanRecord, language: 'en' | 'ko'): string {
  if (!isMark(span)) return `${span.method} ${span.about}`;
  return span.kind === 'why' ? whyText(language, span.method, span.params, span) : `${span.method} ${span.about}`;
}
