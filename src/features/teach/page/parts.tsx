// What each part of the running order says and offers.
import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import type { TeacherView } from '../../classroom/page/JoinCode.tsx';
import { ShopsButton } from '../../classroom/page/shops/ShopsButton.tsx';
import { handOuts, openHomework } from '../../homework/page/open.ts';
import { openDialogFor, presentDeck, presentJoining, previewDeck } from './decks.ts';
import { finish, place, type DeckPart, type Part } from './place.ts';
import { RoundsCode } from './RoundsCode.tsx';

interface SlowButtonProps {
  readonly look: 'primary' | 'plain' | 'quiet';
  readonly run: () => Promise<unknown>;
  readonly children: ReactNode;
}

/** Slides take some seconds to open, and a second click would start again. */
function SlowButton({ look, run, children }: SlowButtonProps) {
  const [isBusy, setBusy] = useState(false);
  const press = (): void => void (isBusy || (setBusy(true), run().finally(() => setBusy(false))));
  return (
    <Button look={look} aria-disabled={isBusy} onClick={press}>
      {children}
    </Button>
  );
}

export function PresentButton({ part, look }: { readonly part: DeckPart; readonly look: 'primary' | 'plain' }) {
  const { t } = useTexts('runningOrder');
  const at = useStore(place, ({ slides }) => slides[part]?.at);
  return (
    <SlowButton look={look} run={() => presentDeck(part)}>
      {at ? t('continue', { at: at + 1 }) : t(`present.${part}`)}
    </SlowButton>
  );
}

/** `view` is undefined without a class. */
export function PartDetails({ part, view }: { readonly part: Part; readonly view: TeacherView | undefined }) {
  const { t } = useTexts('runningOrder');
  const joining = view ? 'joinClass' : store().options.feed ? 'joinCounted' : 'join';
  const about = part === 'join' ? joining : part === 'activity' && view ? 'activityClass' : part;
  return (
    <div className="order__details">
      <p>{t(`about.${about}`, { code: view?.code ?? '' })}</p>
      <div className="teach__actions">
        {part === 'join' && (
          <SlowButton look="primary" run={presentJoining}>
            {t('showCode')}
          </SlowButton>
        )}
        {(part === 'lecture' || part === 'recap') && <DeckButtons key={part} part={part} />}
        {part === 'activity' && (view ? <ShopsButton view={view} /> : <RoundsCode />)}
        {part === 'homework' && <HomeworkButtons />}
      </div>
    </div>
  );
}

function DeckButtons({ part }: { readonly part: DeckPart }) {
  const [{ t }, { t: tSlides }] = [useTexts('runningOrder'), useTexts('slides')];
  return (
    <>
      <PresentButton part={part} look="primary" />
      <div className="order__links">
        <SlowButton look="quiet" run={() => previewDeck(part)}>
          {t('preview')}
        </SlowButton>
        <SlowButton look="quiet" run={() => openDialogFor(part, 'handout')}>
          {tSlides('handout')}
        </SlowButton>
        <SlowButton look="quiet" run={() => openDialogFor(part, 'share')}>
          {t('share')}
        </SlowButton>
      </div>
    </>
  );
}

function HomeworkButtons() {
  const { t } = useTexts('homeworkMenu');
  useEffect(() => handOuts.subscribe(() => finish('homework')), []);
  return (['handOut', 'grade'] as const).map((view) => (
    <Button
      key={view}
      look={view === 'handOut' ? 'primary' : 'plain'}
      aria-haspopup="dialog"
      onClick={() => openHomework({ view })}
    >
      {t(`tabs.${view}`)}
    </Button>
  ));
}
