import { useStore } from 'zustand';
import { useTexts } from '../i18n/index.ts';
import { LanguageButton } from './LanguageButton.tsx';
import type { PageActions } from './palette/choice.ts';
import { store, useLocked, type Theme } from '../state/index.ts';
import { ColumnToggle } from './column/ColumnToggle.tsx';
import { openRail, toggleColumn } from './column/panes.ts';
import { Logo } from './Logo.tsx';
import { Rail } from './rail/Rail.tsx';
import { Icon, IconButton, Menu, type MenuItem } from '../ui/index.ts';
import { openManual } from '../ui/manual.ts';
import { isSingleFile, SINGLE_FILE } from '../ui/single-file.ts';
import { systemTheme } from '../theme.ts';
import { ScenarioMenu } from './ScenarioMenu.tsx';
import { menuActions } from '../feature-api/index.ts';
import { withFeatureItems } from './menu-items.ts';
import './top-bar.css';

/** Returns the opposite of the visible theme, or `system` if that matches the system theme. */
function otherTheme(theme: Theme): Theme {
  const system = systemTheme();
  const other = (theme === 'system' ? system : theme) === 'dark' ? 'light' : 'dark';
  return other === system ? 'system' : other;
}

interface TopBarProps {
  readonly actions: PageActions;
  readonly isRailShown: boolean;
  /** On a phone it is the content of a menu. */
  readonly isMenu: boolean;
}

export function TopBar({ actions, isRailShown, isMenu }: TopBarProps) {
  const { t } = useTexts('shell');
  // The features' actions here and in the menus depend on the user's role.
  const isLocked = useLocked();
  const isCollapsed = useStore(store().settings, ({ columnCollapsed }) => columnCollapsed);
  const Bar = isMenu ? 'div' : 'header';
  return (
    <Bar className="top-bar">
      {isCollapsed && <ColumnToggle />}
      {!isMenu && <Logo className="top-bar__brand" />}
      <Rail isShown={isRailShown} onOpen={openRail} />
      <div className="top-bar__tools">
        {!isLocked && <ScenarioMenu actions={actions} />}
        <IconButton label={t('palette')} title={`${t('palette')} (Ctrl K)`} onClick={actions.palette}>
          <Icon name="search" />
        </IconButton>
        <LanguageButton />
        <ThemeButton />
        {menuActions('topBar').map(({ id, label, shortcut, icon, run }) => (
          <IconButton key={id} label={label} title={shortcut ? `${label} (${shortcut})` : label} onClick={run}>
            <Icon name={icon} />
          </IconButton>
        ))}
        <MoreMenu actions={actions} />
      </div>
    </Bar>
  );
}

function ThemeButton() {
  const { t } = useTexts('shell');
  const theme = useStore(store().settings, (settings) => settings.theme);
  const names = { system: t('themeSystem'), light: t('themeLight'), dark: t('themeDark') };
  return (
    <IconButton
      label={t('theme')}
      aria-description={names[theme]}
      onClick={() =>
        store()
          .settings.getState()
          .change({ theme: otherTheme(theme) })
      }
    >
      <Icon name="theme" />
    </IconButton>
  );
}

function downloadSingleFile(): void {
  Object.assign(document.createElement('a'), { href: `./${SINGLE_FILE}`, download: SINGLE_FILE }).click();
}

/** Actions that are rarely needed. It doesn't repeat the top bar's buttons. */
function MoreMenu({ actions }: { readonly actions: PageActions }) {
  const { t } = useTexts('shell');
  const settings = useStore(store().settings);
  const items: MenuItem[] = [
    { id: 'manual', label: t('manual'), onSelect: openManual },
    { id: 'sessions', label: t('sessions'), onSelect: actions.sessions },
    { id: 'text', label: t('asText'), shortcut: 'T', onSelect: actions.text },
    {
      id: 'inspector',
      label: settings.inspectorOpen ? t('closeInspector') : t('openInspector'),
      onSelect: () => settings.change({ inspectorOpen: !settings.inspectorOpen }),
    },
    { id: 'column', label: t(settings.columnCollapsed ? 'showGuide' : 'hideGuide'), onSelect: toggleColumn },
    { id: 'keys', label: t('keyMap'), shortcut: '?', onSelect: actions.keyMap },
  ];
  // The npm package, which `kubeglass serve` runs from, leaves the single file out.
  if (!isSingleFile() && !import.meta.env.DEV && !store().options.attach)
    items.push({ id: 'download', label: t('downloadApp'), onSelect: downloadSingleFile });
  return (
    <Menu items={withFeatureItems('more', items)} align="end">
      <IconButton label={t('more')}>
        <Icon name="more" />
      </IconButton>
    </Menu>
  );
}
