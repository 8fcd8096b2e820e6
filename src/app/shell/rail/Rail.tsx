import { Tabs } from 'radix-ui';
import type { SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { navigate, pageState, store, type Settings } from '../../state/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import { contributions } from '../../feature-api/index.ts';
import type { RailTab } from '../../feature-api/feature.ts';
import { slotCode } from '../../feature-api/Slot.tsx';
import { useMayTeach } from '../teach/useMayTeach.ts';
import { RailClose } from './RailClose.tsx';
import './rail.css';

const LearnPanel = lazy(() => import('./LearnPanel.tsx').then((module) => module.LearnPanel), {
  needs: [slotCode('learnPanel')],
});
const BuildPanel = lazy(() => import('./BuildPanel.tsx').then((module) => module.BuildPanel));
const BreakPanel = lazy(() => import('./BreakPanel.tsx').then((module) => module.BreakPanel), {
  needs: [slotCode('breakPanel')],
});
const TeachPanel = lazy(() => import('../teach/TeachPanel.tsx').then((module) => module.TeachPanel), {
  needs: [slotCode('teachPanel')],
});

const TABS = ['learn', 'build', 'break', 'explore', 'teach'] as const;
const PANEL_ID = 'rail-panel';

export interface RailPanelProps {
  /** Set when the panel is in the sheet below the stage. There, items are tapped instead of dragged. */
  readonly sheet?: { readonly close: () => void } | undefined;
}

const closeRail = (): void => store().settings.getState().change({ railTab: '' });
const addedPanel = (tab: string): RailTab | undefined => contributions('railTab').find(({ id }) => id === tab);

interface RailProps {
  /** Whether the column shows the open tab's panel. */
  readonly isShown: boolean;
  readonly onOpen: (tab: Settings['railTab']) => void;
}

/**
 * The main tabs. One is open at a time, and selecting it again closes it. Learn fills the page, Explore replaces the
 * stage, and the tools for the stage open in the column beside it.
 */
export function Rail({ isShown, onOpen }: RailProps) {
  const { t } = useTexts('shell');
  const railTab = useStore(store().settings, (settings) => settings.railTab);
  const isExploring = useStore(pageState, ({ mode }) => mode === 'explore');
  const mayTeach = useMayTeach();
  const tabs = TABS.filter((id) => id !== 'teach' || mayTeach);
  const current = isExploring ? 'explore' : isShown ? railTab : '';
  const marked = addedPanel(current) ? 'teach' : current;
  const select = (event: SyntheticEvent, id: 'explore' | Settings['railTab']): void => {
    event.preventDefault();
    if (id !== 'explore' && id !== current) {
      onOpen(id);
      // The panel doesn't follow its tab in the tab order.
      requestAnimationFrame(
        () =>
          [event.target, document.body].includes(document.activeElement!) && document.getElementById(PANEL_ID)?.focus(),
      );
      return;
    }
    closeRail();
    if (id === 'explore') navigate({ mode: isExploring ? 'stage' : 'explore' });
  };
  return (
    <Tabs.Root asChild activationMode="manual" value={marked}>
      <nav className="rail" aria-label={t('rail.name')}>
        <Tabs.List className="tabs__list" aria-label={t('rail.name')}>
          {tabs.map((id) => (
            <Tabs.Trigger
              key={id}
              value={id}
              id={`rail-${id}`}
              className="tabs__tab"
              aria-controls={id === marked && !isExploring ? PANEL_ID : undefined}
              aria-description={id === 'explore' ? t('rail.exploreHint') : undefined}
              onClick={(event) => select(event, id)}
            >
              {t(`rail.tabs.${id}`)}
            </Tabs.Trigger>
          ))}
        </Tabs.List>
      </nav>
    </Tabs.Root>
  );
}

/** The content of the rail's open tab. */
export function RailPanel({ isSheet }: { readonly isSheet: boolean }) {
  const { t } = useTexts('shell');
  const tab = useStore(store().settings, (settings) => settings.railTab);
  if (tab === '') return null;
  const added = addedPanel(tab);
  const name = added?.label() ?? t(`rail.tabs.${tab as (typeof TABS)[number]}`);
  const sheet = isSheet ? { close: closeRail } : undefined;
  // The stage beside a panel has its own uses for Escape.
  const passesEscape = (target: Element): boolean => !isSheet && target.closest('#stage') !== null;
  const close = <RailClose tab={added ? 'teach' : tab} name={name} onClose={closeRail} passesEscape={passesEscape} />;
  return (
    <div key={tab} id={PANEL_ID} className="rail__panel" role="tabpanel" aria-label={name} tabIndex={-1}>
      {tab === 'learn' ? <LearnPanel onDone={closeRail}>{close}</LearnPanel> : close}
      {tab === 'build' && <BuildPanel sheet={sheet} />}
      {tab === 'break' && <BreakPanel sheet={sheet} />}
      {tab === 'teach' && <TeachPanel onClose={closeRail} />}
      {added && <added.View />}
    </div>
  );
}
