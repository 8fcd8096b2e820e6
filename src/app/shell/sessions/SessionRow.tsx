import { useState } from 'react';
import { exportFile } from '../../export/exports.ts';
import type { SavedSession } from '../../state/session/index.ts';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { Button, IconButton } from '../../ui/Button.tsx';
import { Icon } from '../../ui/Icon.tsx';
import { ConfirmDelete } from './ConfirmDelete.tsx';
import { useSummary, type Summary } from './useSummary.ts';

interface SessionRowProps {
  readonly session: SavedSession;
  readonly present: boolean;
  readonly onOpen: () => void;
  readonly onChanged: () => void;
}

type Doing = 'nothing' | 'naming' | 'removing';

export function SessionRow({ session, present, onOpen, onChanged }: SessionRowProps) {
  const { t } = useTexts('sessions');
  const [doing, setDoing] = useState<Doing>('nothing');
  const { saved } = store().session;
  const { id } = session;
  const summary = useSummary(session);
  const { title, done } = summary;
  const name = session.named || done === undefined ? title : `${title}, ${done}`;
  const rename = (next: string): void => {
    setDoing('nothing');
    if (next.trim() !== '' && next !== title) void saved.rename(id, next.trim().slice(0, 100)).then(onChanged);
  };
  const download = async (): Promise<void> => {
    const whole = await saved.peek(id);
    await exportFile(`${title.replace(/[^\p{L}\p{N}]+/gu, '-')}.kubeglass.json`, JSON.stringify(whole));
  };
  return (
    <li className="sessions__row" aria-current={present ? 'true' : undefined}>
      {doing === 'naming' ? (
        <Naming name={title} onName={rename} />
      ) : (
        <Facts summary={summary} session={session} present={present} />
      )}
      {doing === 'removing' && (
        <ConfirmDelete
          name={name}
          onDelete={() => void saved.remove(id).then(onChanged)}
          onKeep={() => setDoing('nothing')}
        />
      )}
      {doing === 'nothing' && (
        <div className="sessions__hands">
          {!present && (
            <Button aria-label={`${t('open')}: ${name}`} onClick={onOpen}>
              {t('open')}
            </Button>
          )}
          <IconButton label={`${t('rename')}: ${name}`} onClick={() => setDoing('naming')}>
            <Icon name="rename" />
          </IconButton>
          <IconButton label={`${t('download')}: ${name}`} onClick={() => void download()}>
            <Icon name="download" />
          </IconButton>
          {!present && (
            <IconButton label={`${t('remove')}: ${name}`} onClick={() => setDoing('removing')}>
              <Icon name="trash" />
            </IconButton>
          )}
        </div>
      )}
    </li>
  );
}

function Facts({
  summary: { title, done, slides },
  session: { savedAtMs, named },
  present,
}: Pick<SessionRowProps, 'session' | 'present'> & { readonly summary: Summary }) {
  const { t } = useTexts('sessions');
  const language = useLanguage();
  const when = new Date(savedAtMs).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' });
  const time = savedAtMs > 0 ? when : t('earlierVersion');
  const deck = slides.length > 0 && t('slides', { count: slides.length, first: slides[0]! });
  // Many sessions share a cluster's name, so what was done leads, unless the user chose the name.
  const [heading, ...details] = (named ? [title, done, deck] : [done, deck, title]).filter(Boolean);
  return (
    <div className="sessions__facts">
      <strong>{heading}</strong>
      <span>{[...details, present ? t('present') : time].join(' · ')}</span>
    </div>
  );
}

function Naming({ name, onName }: { readonly name: string; readonly onName: (name: string) => void }) {
  const { t } = useTexts('sessions');
  const [text, setText] = useState(name);
  return (
    <form className="sessions__naming" onSubmit={(event) => (event.preventDefault(), onName(text))}>
      <input
        aria-label={t('name')}
        value={text}
        maxLength={100}
        autoFocus
        onChange={(event) => setText(event.target.value)}
        onFocus={(event) => event.target.select()}
      />
      <Button type="submit">{t('done')}</Button>
    </form>
  );
}
