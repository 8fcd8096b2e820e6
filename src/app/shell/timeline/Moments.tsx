import { useState, type FormEvent } from 'react';
import { useStore } from 'zustand';
import { clockText, useTexts } from '../../i18n/index.ts';
import { store, viewUs } from '../../state/index.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { Button, Icon, IconButton } from '../../ui/index.ts';
import { FutureList } from './Futures.tsx';
import { withoutRetries } from './retries.ts';
import { useBookmarkText } from './useBookmarkText.ts';
import { useHiddenAfter } from './useHiddenAfter.ts';
import { deleteSlide } from '../../state/activities/delete-slide.ts';
import './moments.css';

/** The maximum number of automatic bookmarks shown. The newest are kept. */
const SHOWN = 60;

/** Lists bookmarks and abandoned history branches. */
export function Moments({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('timeline');
  const ghosts = useStore(store().playback, (state) => state.ghosts);
  return (
    <Dialog open onClose={onClose} title={t('moments')}>
      <NewBookmark onDone={onClose} />
      {ghosts.length > 0 && (
        <section>
          <h3 className="moments__title">{t('otherFutures')}</h3>
          <FutureList onClose={onClose} />
        </section>
      )}
      <Bookmarks onClose={onClose} />
      <div className="dialog__buttons">
        <Button onClick={onClose}>{t('close')}</Button>
      </div>
    </Dialog>
  );
}

/** A form that bookmarks the displayed time. Enter submits the name. */
function NewBookmark({ onDone }: { readonly onDone: () => void }) {
  const { t } = useTexts('timeline');
  const [atUs] = useState(() => viewUs(store().playback.getState()));
  const [name, setName] = useState('');
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    store().deck.add({ atUs: Math.round(atUs), name: name.trim() || t('bookmarkAt', { time: clockText(atUs) }) });
    onDone();
  };
  return (
    <form className="moments__new" onSubmit={submit}>
      <input
        className="moments__name"
        value={name}
        maxLength={120}
        aria-label={t('bookmarkName')}
        placeholder={t('bookmarkAt', { time: clockText(atUs) })}
        onChange={(event) => setName(event.target.value)}
      />
      <Button look="primary" type="submit">
        <Icon name="flag" size={14} />
        {t('mark')}
      </Button>
    </form>
  );
}

function Bookmarks({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('timeline');
  const own = useStore(store().playback, (state) => state.ownBookmarks);
  const hiddenAfterUs = useHiddenAfter();
  const all = useStore(store().playback, (state) => state.bookmarks).filter(({ atUs }) => atUs <= hiddenAfterUs);
  const { at, shown } = useStore(store().deck.state);
  const titleOf = (name: string, index: number) => (shown && index > at ? t('slideNumber', { at: index + 1 }) : name);
  const textOf = useBookmarkText();
  const go = (us: number): void => (store().seek(us), onClose());
  if (own.length + all.length === 0) return <p className="moments__empty">{t('noBookmarks')}</p>;
  return (
    <section>
      <h3 className="moments__title">{t('bookmarks')}</h3>
      <ul className="moments__list">
        {own.map(({ atUs, name }, index) => (
          <li key={`own ${index}`} className="moments__bookmark moments__bookmark--own">
            <button type="button" onClick={() => (void store().deck.show(index), onClose())}>
              <time>{clockText(atUs)}</time>
              {titleOf(name, index)}
            </button>
            <IconButton label={`${t('forget')}: ${titleOf(name, index)}`} onClick={() => deleteSlide(store(), index)}>
              <Icon name="trash" />
            </IconButton>
          </li>
        ))}
        {withoutRetries(all)
          .slice(-SHOWN)
          .toReversed()
          .map((bookmark, index) => (
            <li key={index} className="moments__bookmark">
              <button type="button" onClick={() => go(bookmark.atUs + 1_000)}>
                <time>{clockText(bookmark.atUs)}</time>
                {textOf(bookmark)}
              </button>
            </li>
          ))}
      </ul>
    </section>
  );
}
