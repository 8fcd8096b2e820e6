import { useState, type CSSProperties, type ReactNode, type SyntheticEvent } from 'react';
import { useStore } from 'zustand';
import { Guide } from '../../guide/Guide.tsx';
import { useTexts } from '../../i18n/index.ts';
import { Inspector } from '../../panels/registry.ts';
import { ScaleRows } from '../../stage/desired-state/ScaleButtons.tsx';
import { classNames } from '../../ui/class-names.ts';
import { hasLesson, pageState, store, useCurrentActivity, type Pane } from '../../state/index.ts';
import { Button, ErrorBoundary, useKeyBindings } from '../../ui/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import { Splitter } from '../../ui/Splitter.tsx';
import { RailPanel } from '../rail/Rail.tsx';
import type { Screen } from '../useScreen.ts';
import { Drawer } from './Drawer.tsx';
import { GuideLink } from './GuideLink.tsx';
import { closePane } from './panes.ts';
import { SheetEdges } from './SheetEdges.tsx';
import { SizeButtons } from './SizeButtons.tsx';
import { useSheet } from './useSheet.ts';
import './column.css';
import './drawer.css';

const ActionsMenu = lazy(() => import('../../kit/gestures/ActionsMenu.tsx').then((module) => module.ActionsMenu));

const MIN_WIDTH = 280;
const MIN_STAGE_WIDTH = 340;
const MIN_PANE_HEIGHT = 120;

interface ColumnProps {
  readonly panes: readonly Pane[];
  readonly screen: Screen;
  readonly isPhone: boolean;
  /** Placed at the end of the last pane above the drawer. */
  readonly notices: ReactNode;
}

const pixels = (size: number): string | undefined => (size === 0 ? undefined : `${size}px`);

/** The sizes that the user has chosen, and those that the guide's step asks for. */
function useSizes(pulled: number): CSSProperties {
  const { columnWidth, drawerHeight, inspectorHeight } = useStore(store().settings);
  const { guideHeight, isWatching } = useStore(pageState);
  return {
    '--column-width': pixels(columnWidth),
    '--drawer-height': pixels(drawerHeight),
    '--lower-height': pixels(inspectorHeight),
    '--pulled': pixels(pulled),
    '--guide-height': `${guideHeight}px`,
    '--shared-height': isWatching ? '256px' : undefined,
  } as CSSProperties;
}

/** The column's CSS classes, and the handlers that note whether the user last turned to the drawer or to the guide. */
function useColumnState(panes: readonly Pane[], isRaised: boolean) {
  const { columnCollapsed } = useStore(store().settings);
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
    isRaised && 'column--raised',
  );
  return { className, onFocus, onClick: turn };
}

/**
 * The left column, or the sheet below the stage: the guide, the rail's panel and the inspector. The drawer is its child
 * even when CSS docks it under the stage, so that resizing the window doesn't unmount the terminal.
 */
export function Column({ panes, screen: { isStacked, isDocked }, isPhone, notices }: ColumnProps) {
  const { t } = useTexts('shell');
  const sheet = useSheet(isPhone && isStacked, panes.join(' '));
  const { columnCollapsed: isCollapsed, change } = useStore(store().settings);
  const hasDrawer = panes.includes('drawer');
  const inColumn = isDocked ? panes.filter((pane) => pane !== 'drawer') : panes;
  useKeyBindings('page', {
    Escape: panes.includes('inspector') && (isStacked || isCollapsed) ? () => closePane('inspector') : undefined,
  });
  const attributes = { ...useColumnState(panes, sheet.isRaised), ...sheet.swipes, style: useSizes(sheet.pulled) };
  const isLower = (pane: Pane): boolean => pane === inColumn[1];
  const classOf = (pane: Pane): string => `column__pane ${isLower(pane) ? 'column__pane--lower' : ''}`;
  return (
    <div {...attributes} data-panes={inColumn.join(' ')}>
      <div className="column__panes">
        <section className="column__frame" aria-label={t('column')}>
          {!isCollapsed && (
            <Splitter
              label={t(isStacked ? 'resizeSheet' : 'resizeColumn')}
              edge={isStacked ? 'top' : 'right'}
              min={isStacked ? MIN_PANE_HEIGHT : MIN_WIDTH}
              max={isStacked ? innerHeight - 2 * MIN_PANE_HEIGHT : innerWidth - MIN_STAGE_WIDTH}
              onResize={isStacked ? sheet.resize : (columnWidth) => change({ columnWidth })}
              onTap={sheet.onTap}
            />
          )}
          {!panes.includes('guide') && !isCollapsed && <GuideLink />}
          <div className="column__pane column__guide" hidden={!panes.includes('guide')} tabIndex={-1}>
            <ConnectedGuide />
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
              <Inspector actions={<ActionsMenu />} scaling={<ScaleRows />} onClose={() => closePane('inspector')} />
            </ErrorBoundary>
          </aside>
        )}
        <div className="column__notices">{notices}</div>
      </div>
      {isPhone && <SheetEdges />}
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
  return (
    <ErrorBoundary part="guide" resetKey={hasLesson(useCurrentActivity())}>
      <Guide presenting={presenting} exploring={mode === 'explore'} />
    </ErrorBoundary>
  );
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
