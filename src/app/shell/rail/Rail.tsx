import { Tabs } from 'radix-ui';
import type { SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { pageState, setPage, store, type Settings } from '../../state/index.ts';
import { Icon, IconButton } from '../../ui/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import { showLesson } from '../../../features/lesson/page/activity.ts';
import './rail.css';

const LearnPanel = lazy(() => import('./LearnPanel.tsx').then((module) => module.LearnPanel));
const BuildPanel = lazy(() => import('./BuildPanel.tsx').then((module) => module.BuildPanel));
const BreakPanel = lazy(() => import('./BreakPanel.tsx').then((module) => module.BreakPanel));
const SlidesPanel = lazy(() =>
  import('../../../features/slides/page/SlidesPanel.tsx').then((module) => module.SlidesPanel),
);

const TABS = ['learn', 'build', 'break', 'explore'] as const;
const PANEL_ID = 'rail-panel';

export interface RailPanelProps {
  /** Set when the panel is in the sheet below the stage. There, items are tapped instead of dragged. */
  readonly sheet?: { readonly close: () => void } | undefined;
}

const closeRail = (): void => store().settings.getState().change({ railTab: '' });

interface RailProps {
  /** Whether the column shows the open tab's panel. */
  readonly isShown: boolean;
  readonly onOpen: (tab: Settings['railTab']) => void;
}

/** The main tabs. Explore replaces the stage, and the others open in the column. Selecting the open tab closes it. */
export function Rail({ isShown, onOpen }: RailProps) {
  const { t } = useTexts('rail');
  const railTab = useStore(store().settings, (settings) => settings.railTab);
  const isExploring = useStore(pageState, ({ mode }) => mode === 'explore');
  const hasSlides = useStore(store().playback, (state) => state.ownBookmarks.length > 0) || railTab === 'slides';
  const current = isExploring ? 'explore' : isShown ? railTab : '';
  const select = (event: SyntheticEvent, id: (typeof TABS)[number] | 'slides'): void => {
    event.preventDefault();
    if (id !== 'explore' && id !== current) {
      onOpen(id);
      // The panel doesn't follow its tab in the tab order.
      requestAnimationFrame(
        () => document.activeElement === event.target && document.getElementById(PANEL_ID)?.focus(),
      );
      return;
    }
    closeRail();
    if (id === 'explore') setPage({ mode: isExploring ? 'stage' : 'explore' });
  };
  return (
    <Tabs.Root asChild activationMode="manual" value={current}>
      <nav className="rail" aria-label={t('rail')}>
        <Tabs.List className="tabs__list" aria-label={t('rail')}>
          {[...TABS, ...(hasSlides ? (['slides'] as const) : [])].map((id) => (
            <Tabs.Trigger
              key={id}
              value={id}
              id={`rail-${id}`}
              className="tabs__tab"
              aria-controls={id === current && !isExploring ? PANEL_ID : undefined}
              aria-description={id === 'explore' ? t('exploreHint') : undefined}
              onClick={(event) => select(event, id)}
            >
              {t(`tabs.${id}`)}
            </Tabs.Trigger>
          ))}
        </Tabs.List>
      </nav>
    </Tabs.Root>
  );
}

/** The content of the rail's open tab. */
export function RailPanel({ isSheet }: { readonly isSheet: boolean }) {
  const { t } = useTexts('rail');
  const tab = useStore(store().settings, (settings) => settings.railTab);
  if (tab === '') return null;
  const sheet = isSheet ? { close: closeRail } : undefined;
  const close = (): void => {
    closeRail();
    document.getElementById(`rail-${tab}`)?.focus();
  };
  return (
    <div key={tab} id={PANEL_ID} className="rail__panel" role="tabpanel" aria-labelledby={`rail-${tab}`} tabIndex={-1}>
      {tab !== 'learn' && (
        <IconButton label={t('close', { tab: t(`tabs.${tab}`) })} className="rail__close" onClick={close}>
          <Icon name="close" />
        </IconButton>
      )}
      {tab === 'learn' && (
        <LearnPanel onLesson={(lesson) => (closeRail(), showLesson(lesson))} sheet={{ close: closeRail }} />
      )}
      {tab === 'build' && <BuildPanel sheet={sheet} />}
      {tab === 'break' && <BreakPanel sheet={sheet} />}
      {tab === 'slides' && <SlidesPanel onPresent={() => setPage({ presenting: true })} />}
    </div>
  );
}
