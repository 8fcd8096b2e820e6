import type { ServerPlugin } from '../../src/hosts/node/plugin.ts';

/** The plug-ins that `kubeglass serve` runs with. */
export const plugins = Object.values(
  import.meta.glob<ServerPlugin>('../../src/features/*/server/*.plugin.ts', { eager: true, import: 'plugin' }),
);
