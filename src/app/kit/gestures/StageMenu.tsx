import { useEffect } from 'react';
import { useStore } from 'zustand';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { MenuAt } from '../../ui/index.ts';
import { menuItems } from './menu-items.ts';
import type { OpenMenu } from './useContextMenu.ts';

/** The context menu of a target on the stage. */
export function StageMenu({ menu, onClose }: { readonly menu: OpenMenu; readonly onClose: () => void }) {
  const { t } = useTexts('stage');
  const { target } = menu;
  const key = target.kind === 'object' ? target.key : '';
  // The menu items depend on the full object, which a large cluster sends only on request.
  useEffect(() => {
    store().requestDetails('menu', key === '' ? [] : [key]);
    return () => store().requestDetails('menu', []);
  }, [key]);
  useStore(store().world.cell('objects', key));
  return <MenuAt at={menu} items={menuItems(target, t)} label={splitObjectKey(target.key).name} onClose={onClose} />;
}
