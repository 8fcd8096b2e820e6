import { useState, type CSSProperties, type ReactNode, type SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { Guide } from '../../guide/Guide.tsx';
import { useTexts } from '../../i18n/index.ts';
import { Inspector } from '../../panels/registry.ts';
import { classNames } from '../../ui/class-names.ts';
import { hasLesson, pageState, setPage, store, useCurrentActivity, type Pane } from '../../state/index.ts';
import { Button, ErrorBoundary, useKeyBindings } from '../../ui/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import { Splitter } from '../../ui/Splitter.tsx';
import { RailPanel } from '../rail/Rail.tsx';
import type { Screen } from '../useScreen.ts';
import { Drawer } from './Drawer.tsx';
import { GuideLink } from './GuideLink.tsx';
import { closePane } from './panes.ts';
import { SizeButtons } from './SizeButtons.tsx';
import './column.css';
import './drawer.css';

const ActionsMenu = lazy(() => import('../../kit/gestures/ActionsMenu.tsx').then((module) => module.ActionsMenu));

const MIN_WIDTH = 280;
const MIN_STAGE_WIDTH = 340;
const MIN_PANE_HEIGHT = 120;

interface ColumnProps {
  readonly panes: readonly Pane[];
  readonly screen: Screen;
  /** Placed at the end of the last pane above the drawer. */
  readonly notices: ReactNode;
}

const pixels = (size: number): string | undefined => (size === 0 ? undefined : `${size}px`);

/** The sheet's size, and a function that resizes it. That overrides what the guide's current step asked for. */
function useSheetSize() {
  const [height, setHeight] = useState(0);
  const guideHeight = useStore(pageState, (state) => state.guideHeight);
  const isWatching = useStore(pageState, (state) => state.isWatching);
  const resize = (next: number): void => (setPage({ guideHeight: 0 }), setHeight(next));
  const style = {
    '--sheet-height': pixels(height),
    '--panel-height': pixels(height),
    '--guide-height': `${guideHeight}px`,
    '--shared-height': isWatching ? '256px' : undefined,
  };
  return [style, resize] as const;
}

/** The column's CSS classes, and the handlers that note whether the user last turned to the drawer or to the guide. */
function useColumnState(panes: readonly Pane[]) {
  const { columnCollapsed, railTab } = useStore(store().settings);
  const [isInDrawer, setInDrawer] = useState(false);
  if (isInDrawer && !panes.includes('drawer')) setInDrawer(false);
  const turn = ({ target }: SyntheticEvent): void => {
    const pane = (target as Element).closest('.column__guide, .drawer');
    if (pane) setInDrawer(pane.matches('.drawer'));
  };
  // A button that is being pressed must stay in place until its click.
  const onFocus = (event: SyntheticEvent): void =>
    void ((event.target as Element).matches(':focus-visible') && turn(event));
  const className = classNames(
    'column',
    columnCollapsed && 'column--collapsed',
    hasLesson(useCurrentActivity()) && 'column--in-lesson',
    isInDrawer && 'column--in-drawer',
    railTab === 'learn' && 'column--learn',
  );
  return { className, handlers: { onFocus, onClick: turn } };
}

/**
 * The left column, or the sheet below the stage: the guide, the rail's panel and the inspector. The drawer is its child
 * even when CSS docks it under the stage, so that resizing the window doesn't unmount the terminal.
 */
export function Column({ panes, screen: { isStacked, isDocked }, notices }: ColumnProps) {
  const { t } = useTexts('shell');
  const settings = useStore(store().settings);
  const [sheetStyle, resizeSheet] = useSheetSize();
  const { columnCollapsed: isCollapsed, change } = settings;
  const hasDrawer = panes.includes('drawer');
  const inColumn = isDocked ? panes.filter((pane) => pane !== 'drawer') : panes;
  const inLesson = hasLesson(useCurrentActivity());
  const dismissible = panes.findLast((pane) => pane === 'rail' || pane === 'inspector');
  useKeyBindings('page', {
    Escape: dismissible && (isStacked || isCollapsed) ? () => closePane(dismissible) : undefined,
  });
  const style = {
    '--column-width': pixels(settings.columnWidth),
    ...sheetStyle,
    '--drawer-height': pixels(settings.drawerHeight),
    '--lower-height': pixels(settings.inspectorHeight),
  } as CSSProperties;
  const { className, handlers } = useColumnState(panes);
  const isLower = (pane: Pane): boolean => pane === inColumn[1];
  const classOf = (pane: Pane): string => `column__pane ${isLower(pane) ? 'column__pane--lower' : ''}`;
  return (
    <div className={className} {...handlers} style={style} data-panes={inColumn.join(' ')}>
      <div className="column__panes">
        <section className="column__frame" aria-label={t('column')}>
          {!isCollapsed && (
            <Splitter
              label={t(isStacked ? 'resizeSheet' : 'resizeColumn')}
              edge={isStacked ? 'top' : 'right'}
              min={isStacked ? MIN_PANE_HEIGHT : MIN_WIDTH}
              max={isStacked ? innerHeight - 2 * MIN_PANE_HEIGHT : innerWidth - MIN_STAGE_WIDTH}
              onResize={isStacked ? resizeSheet : (columnWidth) => change({ columnWidth })}
            />
          )}
          {!panes.includes('guide') && !isCollapsed && <GuideLink />}
          <div className="column__pane column__guide" hidden={!panes.includes('guide')} tabIndex={-1}>
            <ErrorBoundary part="guide" resetKey={inLesson}>
              <ConnectedGuide />
            </ErrorBoundary>
          </div>
        </section>
        {panes.includes('rail') && (
          <section className={classOf('rail')} aria-label={t('railPanel')}>
            {isLower('rail') && <PaneSplitter setting="inspectorHeight" />}
            <ErrorBoundary part="panel" actions={<CloseButton pane="rail" />}>
              <RailPanel isSheet={isStacked} />
            </ErrorBoundary>
          </section>
        )}
        {panes.includes('inspector') && (
          <aside className={classOf('inspector')} aria-label={t('inspector')}>
            {isLower('inspector') && <PaneSplitter setting="inspectorHeight" />}
            <ErrorBoundary part="panel" actions={<CloseButton pane="inspector" />}>
              <Inspector actions={<ActionsMenu />} onClose={() => closePane('inspector')} />
            </ErrorBoundary>
          </aside>
        )}
        <div className="column__notices">{notices}</div>
      </div>
      <Drawer
        isShown={hasDrawer}
        splitter={hasDrawer && (isDocked || isLower('drawer')) && <PaneSplitter setting="drawerHeight" />}
      >
        {(hasDrawer || isStacked) && <SizeButtons pane={panes.at(-1) ?? 'guide'} isSheet={isStacked} />}
      </Drawer>
    </div>
  );
}

function CloseButton({ pane }: { readonly pane: 'rail' | 'inspector' }) {
  return <Button onClick={() => closePane(pane)}>{useTexts('shell').t('close')}</Button>;
}

function ConnectedGuide() {
  const { presenting, mode } = useStore(pageState);
  return <Guide presenting={presenting} exploring={mode === 'explore'} />;
}

function PaneSplitter({ setting }: { readonly setting: 'drawerHeight' | 'inspectorHeight' }) {
  const { t } = useTexts('shell');
  return (
    <Splitter
      label={t(setting === 'drawerHeight' ? 'resizeDrawer' : 'resizePane')}
      edge="top"
      min={MIN_PANE_HEIGHT}
      max={innerHeight - 2 * MIN_PANE_HEIGHT}
      onResize={(height) =>
        store()
          .settings.getState()
          .change({ [setting]: height })
      }
    />
  );
}
