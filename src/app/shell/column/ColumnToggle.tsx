import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { Icon, IconButton } from '../../ui/index.ts';
import { closePane } from './panes.ts';

/** Collapses the left column, or brings it back. */
export function ColumnToggle() {
  const { t } = useTexts('shell');
  const isCollapsed = useStore(store().settings, (settings) => settings.columnCollapsed);
  const toggle = (): void => {
    // These would go on floating over the stage.
    if (!isCollapsed) (['rail', 'inspector'] as const).forEach(closePane);
    store().settings.getState().change({ columnCollapsed: !isCollapsed });
  };
  return (
    <IconButton
      label={t(isCollapsed ? 'showGuide' : 'hideGuide')}
      className="column-toggle"
      aria-expanded={!isCollapsed}
      onClick={toggle}
    >
      <Icon name="panelLeft" />
    </IconButton>
  );
}
