import { useState, type CSSProperties, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { Guide } from '../../guide/Guide.tsx';
import { useTexts } from '../../i18n/index.ts';
import { Inspector } from '../../panels/registry.ts';
import { hasLesson, pageState, setPage, store, useCurrentActivity, type Pane } from '../../state/index.ts';
import { Button, ErrorBoundary, Icon, IconButton, useKeyBindings } from '../../ui/index.ts';
import { Splitter } from '../../ui/Splitter.tsx';
import { RailPanel } from '../rail/Rail.tsx';
import type { Screen } from '../useScreen.ts';
import { Drawer } from './Drawer.tsx';
import { closePane, showGuide } from './panes.ts';
import './column.css';

const MIN_WIDTH = 280;
const MIN_STAGE_WIDTH = 340;
const MIN_PANE_HEIGHT = 120;

interface ColumnProps {
  readonly panes: readonly Pane[];
  readonly screen: Screen;
}

const pixels = (size: number): string | undefined => (size === 0 ? undefined : `${size}px`);

/** The side column, or the sheet below the stage: the guide, and the rail's panel, the inspector or the drawer. */
export function Column({ panes, screen }: ColumnProps) {
  const { t } = useTexts('shell');
  const settings = useStore(store().settings);
  const [sheetHeight, setSheetHeight] = useState(0);
  const [isWide, setWide] = useState(false);
  const { columnCollapsed: isCollapsed, change } = settings;
  const { isStacked } = screen;
  const hasDrawer = panes.includes('drawer');
  const inLesson = hasLesson(useCurrentActivity());
  const dismissible = panes.findLast((pane) => pane === 'rail' || pane === 'inspector');
  useKeyBindings('page', {
    Escape: dismissible && (isStacked || isCollapsed) ? () => closePane(dismissible) : undefined,
  });
  const style = {
    '--column-width': isWide && hasDrawer ? 'max(70vw, 100vw - 480px)' : pixels(settings.columnWidth),
    '--sheet-height': pixels(sheetHeight),
    '--lower-height': pixels(hasDrawer ? settings.drawerHeight : settings.inspectorHeight),
  } as CSSProperties;
  const splitterOf = (pane: Pane): ReactNode => pane === panes[1] && <PaneSplitter isDrawer={hasDrawer} />;
  return (
    <div className={`column ${isCollapsed ? 'column--collapsed' : ''}`} style={style} data-panes={panes.join(' ')}>
      <section className="column__frame" aria-label={t('column')}>
        {!isCollapsed && (
          <Splitter
            label={t(isStacked ? 'resizeSheet' : 'resizeColumn')}
            edge={isStacked ? 'top' : 'right'}
            min={isStacked ? MIN_PANE_HEIGHT : MIN_WIDTH}
            max={isStacked ? innerHeight - 2 * MIN_PANE_HEIGHT : innerWidth - MIN_STAGE_WIDTH}
            onResize={isStacked ? setSheetHeight : (columnWidth) => (setWide(false), change({ columnWidth }))}
          />
        )}
        {!panes.includes('guide') && (!isCollapsed || isStacked) && <GuideLink isCollapsed={isCollapsed} />}
        <div className="column__pane column__guide" hidden={!panes.includes('guide')} tabIndex={-1}>
          <ErrorBoundary part="guide" resetKey={inLesson}>
            <ConnectedGuide />
          </ErrorBoundary>
        </div>
      </section>
      {panes.includes('rail') && (
        <section className={paneClass('rail', panes)} aria-label={t('railPanel')}>
          {splitterOf('rail')}
          <ErrorBoundary part="panel" actions={<CloseButton pane="rail" />}>
            <RailPanel isSheet={isStacked} />
          </ErrorBoundary>
        </section>
      )}
      {panes.includes('inspector') && (
        <aside className={paneClass('inspector', panes)} aria-label={t('inspector')}>
          {splitterOf('inspector')}
          <ErrorBoundary part="panel" actions={<CloseButton pane="inspector" />}>
            <Inspector onClose={() => closePane('inspector')} />
          </ErrorBoundary>
        </aside>
      )}
      <Drawer
        className={hasDrawer ? `${paneClass('drawer', panes)} ${inLesson ? 'drawer--in-lesson' : ''}` : ''}
        isShown={hasDrawer}
        splitter={splitterOf('drawer')}
      >
        {hasDrawer && !isStacked && (
          <IconButton label={t('widen')} aria-pressed={isWide} onClick={() => setWide(!isWide)}>
            <Icon name="widen" />
          </IconButton>
        )}
        {(hasDrawer || isStacked) && <SizeButtons pane={panes.at(-1) ?? 'guide'} isSheet={isStacked} />}
      </Drawer>
    </div>
  );
}

const paneClass = (pane: Pane, panes: readonly Pane[]): string =>
  `column__pane ${pane === panes[1] ? 'column__pane--lower' : ''}`;

function CloseButton({ pane }: { readonly pane: 'rail' | 'inspector' }) {
  return <Button onClick={() => closePane(pane)}>{useTexts('shell').t('close')}</Button>;
}

function ConnectedGuide() {
  const { presenting, mode } = useStore(pageState);
  return (
    <Guide
      presenting={presenting}
      exploring={mode === 'explore'}
      onComparePlatforms={() => setPage({ mode: 'platforms' })}
    />
  );
}

/** Takes the guide's place while the guide is hidden. */
function GuideLink({ isCollapsed }: { readonly isCollapsed: boolean }) {
  const { t } = useTexts('shell');
  const inLesson = hasLesson(useCurrentActivity());
  const show = (): void => {
    showGuide();
    // This button is about to disappear.
    requestAnimationFrame(() => document.querySelector<HTMLElement>('.column__guide')?.focus());
  };
  return (
    <Button look="quiet" className="column__guide-link" onClick={show}>
      <Icon name={isCollapsed ? 'chevronUp' : 'chevronLeft'} />
      {t(inLesson ? 'backToLesson' : isCollapsed ? 'showGuide' : 'backToGuide')}
    </Button>
  );
}

function PaneSplitter({ isDrawer }: { readonly isDrawer: boolean }) {
  const { t } = useTexts('shell');
  const { change } = store().settings.getState();
  return (
    <Splitter
      label={t('resizePane')}
      edge="top"
      min={MIN_PANE_HEIGHT}
      max={innerHeight - 2 * MIN_PANE_HEIGHT}
      onResize={(height) => change(isDrawer ? { drawerHeight: height } : { inspectorHeight: height })}
    />
  );
}

function closeDrawer(): void {
  // The button that has the focus is about to disappear.
  document.querySelector<HTMLElement>('.drawer > .tabs__bar [aria-selected="true"]')?.focus();
  closePane('drawer');
}

/** Gives a pane the full height, and closes the drawer or collapses the sheet. */
function SizeButtons({ pane, isSheet }: { readonly pane: Pane; readonly isSheet: boolean }) {
  const { t } = useTexts('shell');
  const isMaximized = useStore(pageState, ({ maximized }) => maximized === pane);
  const collapse = (): void => {
    showGuide();
    store().settings.getState().change({ columnCollapsed: true });
  };
  return (
    <>
      <IconButton
        label={t('fullHeight')}
        aria-pressed={isMaximized}
        onClick={() => setPage({ maximized: isMaximized ? null : pane })}
      >
        <Icon name="heighten" />
      </IconButton>
      {isSheet && pane !== 'drawer' ? (
        <IconButton label={t('hideColumn')} onClick={collapse}>
          <Icon name="chevronDown" />
        </IconButton>
      ) : (
        <IconButton label={t('closeDrawer')} onClick={closeDrawer}>
          <Icon name="close" />
        </IconButton>
      )}
    </>
  );
}
