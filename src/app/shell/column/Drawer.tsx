import { Tabs } from 'radix-ui';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { panels } from '../../panels/registry.ts';
import { store, useConcealed } from '../../state/index.ts';
import { ErrorBoundary } from '../../ui/index.ts';
import { HiddenInChallenge } from '../HiddenInChallenge.tsx';
import { openPanel } from './panes.ts';

interface DrawerProps {
  /** An open drawer that another pane covers stays mounted, so a half-typed command isn't lost. */
  readonly isShown: boolean;
  readonly splitter: ReactNode;
  /** Buttons at the end of the row of tabs. */
  readonly children: ReactNode;
}

/** Opening the drawer moves its tabs away from the pointer, so they never get a click event. */
const focusTerminalOnRelease = (): void =>
  window.addEventListener('pointerup', () => store().offerLine(), { once: true });

/** The terminal and the other panels. When it's closed, only the main tabs are shown, and no panel is loaded. */
export function Drawer({ isShown, splitter, children }: DrawerProps) {
  const { t } = useTexts('shell');
  const { drawerOpen, drawerPanel, instruments } = useStore(store().settings);
  const isBrowsing = useStore(store().transcript, (transcript) => transcript.isBrowsing);
  const current = panels.find((panel) => panel.id === drawerPanel) ?? panels[0]!;
  const isConcealed = useConcealed();
  const isHidden = isConcealed && current.showsInsides;
  const listed = panels.filter((panel) => isShown || instruments || !panel.showsInsides || panel === current);
  return (
    <Tabs.Root asChild activationMode="manual" value={isShown ? current.id : ''} onValueChange={openPanel}>
      <section
        className={`drawer ${isShown ? 'drawer--open' : instruments ? 'drawer--beside-lanes' : ''}`}
        aria-label={t('drawer')}
        data-panel={current.id}
        data-size={
          current.id !== 'terminal' || isBrowsing
            ? 'tall'
            : isConcealed && store().concealment.isChallenge
              ? 'work'
              : 'low'
        }
      >
        {splitter}
        <div className="tabs__bar">
          <Tabs.List className="tabs__list" aria-label={t('drawer')}>
            {listed.map(({ id, title }) => (
              <Tabs.Trigger
                key={id}
                value={id}
                className="tabs__tab"
                onPointerDown={({ pointerType }) =>
                  id === 'terminal' && pointerType === 'mouse' && focusTerminalOnRelease()
                }
              >
                {t(`panelTitles.${title}`)}
              </Tabs.Trigger>
            ))}
          </Tabs.List>
          {children}
        </div>
        {drawerOpen && (
          <Tabs.Content key={current.id} value={current.id} className="drawer__panel" forceMount hidden={!isShown}>
            <ErrorBoundary part="panel">{isHidden ? <HiddenInChallenge /> : <current.component />}</ErrorBoundary>
          </Tabs.Content>
        )}
      </section>
    </Tabs.Root>
  );
}
