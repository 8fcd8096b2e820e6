import { Menu as MenuIcon, Terminal } from 'lucide-react';
import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../i18n/index.ts';
import { navigate, pageState, store, useLocked } from '../state/index.ts';
import { Button, Icon, IconButton, useKeyBindings } from '../ui/index.ts';
import { openMenus, useOverlay } from '../ui/overlays.ts';
import { closePane, showGuide } from './column/panes.ts';
import { Logo } from './Logo.tsx';
import { Clock, PlayPause } from './timeline/TimeControls.tsx';
import { ToPresent } from './timeline/Timeline.tsx';
import { useIsRewound } from './useIsRewound.ts';
import './phone.css';

/** The bars of a larger screen. A phone shows one of them at a time, when asked. */
type Bar = 'top' | 'view' | 'time';

/** Whatever a bar opens takes its place. */
function watchChoices(close: () => void): (() => void)[] {
  const { settings, playback } = store();
  return [
    settings.subscribe(
      (now, before) => (now.railTab !== before.railTab || now.columnCollapsed !== before.columnCollapsed) && close(),
    ),
    pageState.subscribe(
      (now, before) => (now.dialog !== before.dialog || now.paneOrder !== before.paneOrder) && close(),
    ),
    pageState.subscribe((now, before) => now.mode !== before.mode && close()),
    // Restarting a cluster keeps its name.
    playback.subscribe((now, before) => now.progress?.what === 'start' && !before.progress && close()),
  ];
}

/** The bar that is open. A tap on the picture or the sheet closes it, and so does Escape. */
function useOpenBar() {
  const [open, setOpen] = useState<Bar>();
  const leave = (): void => {
    document.querySelector<HTMLElement>('.phone-bar > * > [aria-expanded="true"]')?.focus();
    setOpen(undefined);
  };
  useKeyBindings('overlay', {
    // A list or a menu of the bar closes first.
    Escape: open && (() => openMenus.getState().length <= 1 && leave()),
  });
  useOverlay(openMenus, open !== undefined, leave);
  useEffect(() => {
    if (!open) return undefined;
    const close = (): void => setOpen(undefined);
    const onClick = ({ target }: MouseEvent): void => {
      if ((target as Element).closest('.stage__view, .column, .logo')) close();
    };
    const stops = watchChoices(close);
    document.addEventListener('click', onClick, true);
    return () => {
      stops.forEach((stop) => stop());
      document.removeEventListener('click', onClick, true);
    };
  }, [open]);
  return [open, setOpen] as const;
}

interface PhoneBarProps {
  readonly hasDrawer: boolean;
  /** The top bar of a larger screen, which is the menu here. */
  readonly children: ReactNode;
}

/** A phone's only bar: the menu, the view, the clock and the terminal. */
export function PhoneBar({ hasDrawer, children }: PhoneBarProps) {
  const [{ t }, { t: tViews }] = [useTexts('shell'), useTexts('views')];
  const [open, setOpen] = useOpenBar();
  const view = useStore(store().view, ({ name }) => name);
  const isStage = useStore(pageState, ({ mode }) => mode === 'stage');
  const isRewound = useIsRewound();
  const toggle = (bar: Bar) => ({
    'aria-expanded': open === bar,
    onClick: () => setOpen(open === bar ? undefined : bar),
  });
  return (
    <header className="phone-bar" data-open={open}>
      <div className="phone-bar__start">
        <IconButton label={t('phone.menu')} id="phone-menu" {...toggle('top')}>
          <MenuIcon size={20} />
        </IconButton>
        {children}
        <Logo className="phone-bar__brand" hasRoom={open !== 'time' && !isRewound} />
        {isRewound && <ToPresent />}
        {isStage ? (
          <Button look="quiet" className="phone-bar__view" aria-description={t('phone.view')} {...toggle('view')}>
            <span>{tViews(`name.${view}`)}</span>
            <Icon name="chevronDown" size={14} />
          </Button>
        ) : (
          <Button look="quiet" className="phone-bar__view" onClick={() => navigate({ mode: 'stage' })}>
            <Icon name="chevronLeft" size={14} />
            <span>{tViews(`name.${view}`)}</span>
          </Button>
        )}
      </div>
      {!useLocked() && <PlayPause />}
      <div className="phone-bar__time">
        <Clock />
        <IconButton label={t('phone.time')} {...toggle('time')}>
          <Icon name="chevronDown" size={14} />
        </IconButton>
      </div>
      <TerminalSwitch isOpen={hasDrawer} />
    </header>
  );
}

/** While the drawer's own tabs are out of sight, this is the Terminal tab. */
function TerminalSwitch({ isOpen }: { readonly isOpen: boolean }) {
  const { t } = useTexts('shell');
  const close = (): void => (closePane('drawer'), showGuide());
  return (
    <div {...(!isOpen && { role: 'tablist', 'aria-label': t('drawer') })}>
      <IconButton
        label={t(isOpen ? 'closeDrawer' : 'panelTitles.terminal')}
        className={isOpen ? 'phone-bar__terminal--open' : ''}
        {...(!isOpen && { role: 'tab', 'aria-selected': false })}
        onClick={isOpen ? close : () => store().offerLine()}
      >
        <Terminal size={20} />
      </IconButton>
    </div>
  );
}
