import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { Icon, IconButton } from '../../ui/index.ts';
import { toggleColumn } from './panes.ts';

/** Collapses the left column, or brings it back. */
export function ColumnToggle() {
  const { t } = useTexts('shell');
  const isCollapsed = useStore(store().settings, (settings) => settings.columnCollapsed);
  return (
    <IconButton
      label={t(isCollapsed ? 'showGuide' : 'hideGuide')}
      className="column-toggle"
      aria-expanded={!isCollapsed}
      onClick={toggleColumn}
    >
      <Icon name="panelLeft" />
    </IconButton>
  );
}
