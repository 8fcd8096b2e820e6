import { arrange } from '../feature-api/arrange.ts';
import { menuActions } from '../feature-api/index.ts';
import type { MenuItem } from '../ui/index.ts';

/** Adds the features' actions to one of the top bar's menus. */
export const withFeatureItems = (menu: 'more' | 'scenario', items: readonly MenuItem[]): MenuItem[] =>
  arrange(
    items,
    menuActions(menu).map((action) => ({ ...action, onSelect: action.run })),
  );
