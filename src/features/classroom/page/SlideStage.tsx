import { useEffect, useEffectEvent, useState, type KeyboardEvent, type SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import type { OwnBookmark } from '../../../protocol/index.ts';
import { viewOfScene } from '../../../protocol/teaching/stage-names.ts';
import { formatVirtual, useTexts } from '../../../app/i18n/index.ts';
import {
  AppStoreContext,
  navigate,
  type Notice,
  SCRIPTED,
  store,
  type Store,
  viewUs,
} from '../../../app/state/index.ts';
import { Button, usePageClass } from '../../../app/ui/index.ts';
import { Stage } from '../../../app/view-frame/Stage.tsx';
import { contextOf, NO_SLIDE, type SlideContext } from '../../slides/page/slide-context.ts';
import { SlideStore } from './slide-store.ts';
import { classroomState } from './state.ts';
import { useDeckView } from './use-server.ts';
import './slide-stage.css';

const isError = ({ tone }: Notice): boolean => tone === 'error';
const choose = (showsShared: 'no' | 'always') => () => classroomState.setState({ showsShared });

/** The stage's gestures act on the page's own cluster, so they must not start from the slide's. */
function ignore(event: SyntheticEvent): void {
  if (!(event.target as Element).closest('.view-buttons')) event.stopPropagation();
}
const viewOnly = {
  onClickCapture: ignore,
  onDoubleClickCapture: ignore,
  onPointerDownCapture: ignore,
  onContextMenuCapture: ignore,
  onKeyDownCapture: (event: KeyboardEvent) => /^(Enter| |Arrow)/.test(event.key) && ignore(event),
};

/** Switches the audience's stage between the presenter's slide and the live shared cluster. */
export function SlideStageBar() {
  const { t } = useTexts('classroom');
  const deck = useDeckView();
  const isShared = useStore(classroomState, ({ showsShared }) => showsShared !== 'no');
  const { atUs = Infinity, covered } = deck?.slides[deck.at] ?? {};
  const isTooEarly = useStore(store().playback, ({ earliestUs }) => atUs < earliestUs);
  if (deck?.cluster === 'withheld') return <p className="slide-stage-bar">{t('stage.withheld')}</p>;
  if (isTooEarly && !deck?.cluster && (!covered || deck?.open))
    return <p className="slide-stage-bar">{t('stage.tooEarly')}</p>;
  return (
    <div className="slide-stage-bar" role="group" aria-label={t('stage.label')}>
      <Button look="quiet" aria-pressed={!isShared} onClick={choose('no')}>
        {t('stage.slide')}
      </Button>
      <Button look="quiet" aria-pressed={isShared} onClick={choose('always')}>
        {t('stage.shared')}
      </Button>
      <span>{t(isShared ? 'stage.sharedHint' : 'stage.slideHint')}</span>
    </div>
  );
}

/** What the presenter's stage shows, over the audience's own. */
export function SlideStage() {
  const { t } = useTexts('classroom');
  const { slides, at = -1, open, cluster } = useDeckView() ?? {};
  const slide = slides?.[at];
  const isShown = useStore(classroomState, ({ showsShared }) => showsShared === 'no');
  const isCovered = slide?.covered === true && !open;
  const own = useSlideStore(isShown);
  useSharedMoment(isShown && !isCovered && cluster === undefined ? slide : undefined, contextOf(slides ?? [], at));
  usePageClass('shows-slide-stage', isShown && (isCovered || typeof cluster === 'object'));
  if (!isShown) return null;
  if (isCovered) return <p className="slide-stage slide-stage__wait">{t('stage.covered')}</p>;
  return typeof cluster === 'object' ? <div className="slide-stage">{own && <OwnStage own={own} />}</div> : null;
}

/** The store that has the slide's own cluster. It starts when it is first shown, and rests while it isn't. */
function useSlideStore(isShown: boolean): Store | undefined {
  const deck = useDeckView();
  const { slides, at = -1, cluster } = deck ?? {};
  const [own, setOwn] = useState<SlideStore>();
  const [attempt, setAttempt] = useState(0);
  // Its download fails while the page is offline. The server sends the slide again when the page reconnects.
  const retry = useEffectEvent(() => own?.store.notices.getState().notices.some(isError) && setAttempt(attempt + 1));
  useEffect(() => void retry(), [deck]);
  useEffect(() => {
    const created = new SlideStore(store());
    setOwn(created);
    return () => created.close();
  }, [attempt]);
  const slide = slides?.[at];
  const show = useEffectEvent(
    () => void (slide && typeof cluster === 'object' && own?.show(at, slide, cluster, contextOf(slides, at))),
  );
  // Revealing an answer sends the same slide again.
  const key = typeof cluster === 'object' && [at, cluster.seed, slide?.atUs, slide?.view, slide?.subject].join();
  useEffect(() => void (isShown && key && show()), [own, isShown, key]);
  return own?.store;
}

/** Shows the moment and view of a slide that is about the shared cluster, if the page's history reaches that far. */
function useSharedMoment(slide: OwnBookmark | undefined, context: SlideContext): void {
  const key = slide && JSON.stringify([slide.atUs, slide.view, slide.subject, context]);
  const show = useEffectEvent(() => {
    const page = store();
    if (slide!.atUs >= page.playback.getState().earliestUs) page.seek(slide!.atUs);
    navigate({ view: viewOfScene(slide!), subject: slide!.subject }, SCRIPTED);
    page.highlight.setState(context);
  });
  useEffect(() => {
    if (key === undefined) return undefined;
    show();
    return () => {
      store().highlight.setState(NO_SLIDE);
      store().toPresent();
    };
  }, [key]);
}

function OwnStage({ own }: { readonly own: Store }) {
  const { t } = useTexts('classroom');
  const isReady = useStore(own.deck.state, ({ at }) => at >= 0);
  const hasFailed = useStore(own.notices, ({ notices }) => notices.some(isError));
  if (!isReady || hasFailed)
    return (
      <p className="slide-stage__wait" role="status">
        {t(hasFailed ? 'stage.failed' : 'stage.preparing')}
      </p>
    );
  return (
    <AppStoreContext value={own}>
      <div className="slide-stage__view" {...viewOnly}>
        <Stage onlooker={t('stage.slide')} />
      </div>
      <Clock own={own} />
    </AppStoreContext>
  );
}

function Clock({ own }: { readonly own: Store }) {
  const { t } = useTexts('classroom');
  const time = formatVirtual(useStore(own.playback, viewUs));
  const isBusy = useStore(own.playback, ({ progress }) => progress !== null);
  return <p className="slide-stage__clock">{isBusy ? t('stage.preparing') : t('stage.time', { time })}</p>;
}
