import { Tabs } from 'radix-ui';
import { useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { mainViews, type ViewName } from '../../protocol/teaching/views.ts';
import { useTexts } from '../i18n/index.ts';
import { ClusterView } from '../stage/ClusterView.tsx';
import { LayersMenu } from '../stage/layers/LayersMenu.tsx';
import { presentedTextSize } from '../kit/look/viewport.ts';
import { pageState, useAppStore } from '../state/index.ts';
import { lazy } from '../ui/lazy.tsx';
import { ControlsContext } from '../views/drawing/Controls.tsx';
import { DataButtons } from './DataButtons.tsx';
import { useViewChanges } from './useViewChanges.ts';
import './frame.css';
import { NamespaceSelect } from '../kit/components/NamespaceSelect.tsx';
import { labelMask } from '../kit/names/label-mask.ts';

const DrawnView = lazy(() => import('./DrawnView.tsx').then((module) => module.DrawnView));

export interface StageProps {
  /** Magnifies the stage for a projector. */
  readonly large?: boolean;
  /** Makes the stage read-only and gives it this accessible name. It shows the same view as the page's stage. */
  readonly onlooker?: string;
  /** Says which time is shown, beside the view's controls. */
  readonly timeNote?: ReactNode;
}

const tabOf = (name: ViewName): ViewName => mainViews.find((tab) => tab === name) ?? 'cluster';

const ClusterButtons = ({ isConcealed }: { readonly isConcealed: boolean }) => (
  <div className="view-bar__data">
    {!isConcealed && <DataButtons />}
    <LayersMenu />
  </div>
);

/** `onCluster` also leads out of a closer look, in which the Cluster tab is selected already. */
function ViewTabs({ isConcealed, onCluster }: { readonly isConcealed: boolean; readonly onCluster: () => void }) {
  const { t } = useTexts('views');
  return (
    <Tabs.List className="view-bar__tabs" aria-label={t('tabs')}>
      {(isConcealed ? (['cluster'] as const) : mainViews).map((tab) => (
        <Tabs.Trigger
          key={tab}
          value={tab}
          onClick={() => tab === 'cluster' && onCluster()}
          onPointerEnter={DrawnView.prefetch}
        >
          {t(`name.${tab}`)}
        </Tabs.Trigger>
      ))}
    </Tabs.List>
  );
}

/** One live cluster, in the view that its tabs select. It fills its parent. Only the current view is mounted. */
export function Stage({ large = false, onlooker, timeNote }: StageProps) {
  const { t } = useTexts('views');
  const label = useTexts('stage').t('stage');
  const { view, navigate, selection, concealment, lesson, playback, world, deck } = useAppStore();
  // Everything in a view depends on the filter and the mask, so it starts over.
  const namespace = useStore(world.filter.state);
  const isMasked = useStore(labelMask, ({ mask }) => mask !== undefined);
  const isConcealed = useStore(concealment.isOn);
  const name = useStore(view, (state) => state.name);
  const isNeeded = useStore(lesson, ({ needsControls }) => needsControls) && name !== 'cluster';
  // The cluster that is still drawn is about to be replaced.
  const isLeaving = useStore(playback, (now) => now.ready && (now.loading !== null || now.progress?.what === 'start'));
  const section = useRef<HTMLDivElement>(null);
  const [controls, setControls] = useState<HTMLElement | null>(null);
  useViewChanges(section);
  const isReadOnly = onlooker !== undefined;
  const minText = large ? presentedTextSize({ width: innerWidth, height: innerHeight }) : undefined;
  const isCloserLook = name !== tabOf(name);
  // The next view is about the same thing as this one, or else about what is selected.
  const open = (next: string): void => {
    const subject = view.getState().subject ?? selection.getState().selected?.key;
    navigate({ view: next as ViewName, subject: next === 'cluster' ? undefined : subject });
  };
  const leaveOnEscape = ({ key, defaultPrevented, target }: KeyboardEvent): void => {
    // A presenter's Escape returns to the slide, so leaving the slide's view first would undo itself.
    if (pageState.getState().presenting && deck.state.getState().shown) return;
    if (key === 'Escape' && isCloserLook && !defaultPrevented && section.current?.contains(target as Node))
      open('cluster');
  };
  return (
    <Tabs.Root asChild value={tabOf(name)} onValueChange={open} ref={section}>
      <section
        {...(isReadOnly ? {} : { id: 'stage' })}
        className="stage"
        aria-label={onlooker ?? label}
        tabIndex={-1}
        onKeyDown={leaveOnEscape}
      >
        <div
          className={isNeeded ? 'view-bar view-bar--needed' : 'view-bar'}
          style={{ fontSize: minText }}
          inert={isReadOnly}
        >
          <ViewTabs isConcealed={isConcealed} onCluster={() => open('cluster')} />
          {!isReadOnly && <NamespaceSelect />}
          {isConcealed && <p className="view-bar__note">{t(concealment.isChallenge ? 'concealed' : 'inRole')}</p>}
          {isCloserLook && <strong className="view-bar__look">{t(`name.${name}`)}</strong>}
          <div className="view-bar__controls" ref={setControls} />
          {timeNote}
          {name === 'cluster' && !isReadOnly && <ClusterButtons isConcealed={isConcealed} />}
        </div>
        <Tabs.Content value={tabOf(name)} className="stage__view" tabIndex={-1} inert={isLeaving}>
          <figure key={`${namespace} ${isMasked}`} aria-label={t(`figure.${name}`)}>
            {name === 'cluster' ? (
              <ClusterView minText={minText} isReadOnly={isReadOnly} bar={controls} />
            ) : (
              <ControlsContext value={isReadOnly ? null : controls}>
                <DrawnView key={name} name={name} minText={minText} isReadOnly={isReadOnly} />
              </ControlsContext>
            )}
          </figure>
        </Tabs.Content>
      </section>
    </Tabs.Root>
  );
}
