import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { pageState, setPage, store, type Pane } from '../../state/index.ts';
import { Icon, IconButton } from '../../ui/index.ts';
import { closePane, showGuide } from './panes.ts';

function closeDrawer(): void {
  // The button that has the focus is about to disappear.
  document.querySelector<HTMLElement>('.drawer > .tabs__bar [aria-selected="true"]')?.focus();
  closePane('drawer');
}

/** Gives a pane the full height, and closes the drawer or collapses the sheet. */
export function SizeButtons({ pane, isSheet }: { readonly pane: Pane; readonly isSheet: boolean }) {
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
        <IconButton label={t('hideSheet')} onClick={collapse}>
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
