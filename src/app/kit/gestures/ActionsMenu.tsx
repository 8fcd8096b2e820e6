import { useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { Button, Icon, Menu } from '../../ui/index.ts';
import { actionItems } from './menu-items.ts';

/** A button that opens the selected target's menu, for people who don't right-click. */
export function ActionsMenu() {
  const { t } = useTexts('stage');
  const title = useTexts('actions').t('title');
  const target = useStore(store().selection, ({ selected }) => selected);
  useStore(store().world.cell('objects', target?.key ?? ''));
  // The items also depend on other objects, so they are read again as the menu opens.
  const [, setPresses] = useState(0);
  const refresh = (): void => setPresses((presses) => presses + 1);
  const [, ...items] = target ? actionItems(target, t) : [];
  return (
    items.length > 0 && (
      <Menu items={items}>
        <Button onPointerDown={refresh} onKeyDown={refresh}>
          {title}
          <Icon name="chevronDown" size={12} />
        </Button>
      </Menu>
    )
  );
}
