import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../i18n/index.ts';
import { pageState, store } from '../state/index.ts';
import { afterFirstPicture } from '../ui/first-picture.ts';
import { lazy } from '../ui/lazy.tsx';
import { useBreakpoint } from '../ui/useBreakpoint.ts';
import { usePageClass } from '../ui/usePageClass.ts';
import { Column } from './column/Column.tsx';
import { GuideLink } from './column/GuideLink.tsx';
import { usePanes } from './column/panes.ts';
import { embedClass, embedIn } from './links/embed.ts';
import { MainView } from './MainView.tsx';
import { PhoneBar } from './PhoneBar.tsx';
import { SkipLinks } from './SkipLinks.tsx';
import { TimeControls } from './timeline/TimeControls.tsx';
import { Timeline } from './timeline/Timeline.tsx';
import { TopBar } from './TopBar.tsx';
import { useFocusRequests } from './useFocusRequests.ts';
import { useIsWriting } from './useIsWriting.ts';
import { useNewer } from './useNewer.ts';
import { useOutOfSight } from './useOutOfSight.ts';
import { usePageActions } from './usePageActions.ts';
import { usePageKeys } from './usePageKeys.ts';
import { usePanelLink } from './usePanelLink.ts';
import { useScreen } from './useScreen.ts';
import { contributions, useFeatureStartup } from '../feature-api/index.ts';
import { Slot } from '../feature-api/Slot.tsx';
import { OpenDialog } from './OpenDialog.tsx';
import { usePageDrop } from './files/usePageDrop.ts';
import './shell.css';

const Notices = lazy(() => import('./Notices.tsx').then((module) => module.Notices), { skipsText: true });

/** The code for notices is large, so it loads after the first frame, unless a notice is already waiting. */
function useNoticesNeeded(): boolean {
  const [isDrawn, setDrawn] = useState(false);
  useEffect(() => void afterFirstPicture().then(() => setDrawn(true)), []);
  return useStore(store().notices, (state) => state.notices.length > 0) || isDrawn;
}

const embed = embedIn(location.search);

/** The page's frame, or a feature's view that replaces it. */
export function Shell() {
  usePageDrop();
  useFeatureStartup();
  const [page] = contributions('page').filter((one) => one.useIsShown());
  return page ? <page.View /> : <Frame />;
}

/** The page's frame: the top bar, the column, the main view with the drawer under it, and the time bar. */
function Frame() {
  const { t } = useTexts('shell');
  const { presenting, maximized } = useStore(pageState);
  const screen = useScreen(embed);
  const panes = usePanes(screen);
  const actions = usePageActions();
  const hasNotices = useNoticesNeeded();
  const isCollapsed = useStore(store().settings, ({ columnCollapsed }) => columnCollapsed);
  useNewer(presenting);
  usePageKeys(actions);
  useFocusRequests(presenting);
  usePanelLink();
  useOutOfSight(embed !== undefined);
  const isPhone = screen.isHandheld && !embed && !presenting;
  usePageClass('on-phone', isPhone);
  const isWriting = useIsWriting(useBreakpoint('touch') && isPhone, screen.hasKeyboard);
  const isTyping = isWriting || (screen.hasKeyboard && !embed && panes.includes('drawer'));
  const railTab = useStore(store().settings, (settings) => (panes[0] === 'rail' ? settings.railTab : ''));
  // Learn and Teach are long lists that say nothing about the picture.
  const isBrowsing = railTab === 'learn' || (railTab === 'teach' && isPhone);
  const isCovered = screen.isDocked
    ? maximized === 'drawer' && panes.includes('drawer')
    : isTyping || isBrowsing || (screen.isStacked && maximized === panes[0]);
  const classes = [
    'shell',
    presenting ? 'shell--present' : embedClass(embed),
    screen.isDocked && 'shell--docked',
    screen.isWide && !presenting && !embed && 'shell--wide',
    screen.isStacked && 'shell--stacked',
    isPhone && 'shell--phone',
    isCovered && 'shell--covered',
    railTab === 'learn' && 'shell--learn',
    isTyping && 'shell--typing',
    isWriting && 'shell--writing',
  ];
  const isRoomy = screen.isDocked && !screen.isShort && !isCollapsed;
  const notices = hasNotices && <Notices presenting={presenting} isRoomy={isRoomy} />;
  const topBar = <TopBar actions={actions} isRailShown={panes.includes('rail')} isMenu={isPhone} />;
  return (
    <div className={classes.filter(Boolean).join(' ')} style={{ height: screen.heightAboveKeyboard || undefined }}>
      <SkipLinks onShowText={actions.text} />
      {isPhone ? <PhoneBar hasDrawer={panes.includes('drawer')}>{topBar}</PhoneBar> : topBar}
      <Slot name="belowTopBar" />
      <Column panes={panes} screen={screen} isPhone={isPhone} notices={!isCollapsed && notices} />
      <MainView isNarrow={screen.isNarrow} isPhone={isPhone} />
      {isCollapsed && (
        <section className="column-strip" aria-label={t('collapsedColumn')}>
          {embed?.guide !== false && <GuideLink isCollapsed />}
          {notices}
        </section>
      )}
      <footer className="time-bar">
        <TimeControls hasClock={!isPhone} />
        <Timeline />
      </footer>
      <Slot name="belowStage" panes={panes} />
      <OpenDialog actions={actions} isNarrow={screen.isNarrow} />
    </div>
  );
}
