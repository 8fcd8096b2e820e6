/** The views that have a tab, in the tabs' order. */
export const mainViews = ['cluster', 'app', 'capacity', 'network', 'history'] as const;

/** Every view of the stage. Those without a tab are closer looks inside the Cluster view. */
export const viewNames = [
  ...mainViews,
  'control-plane',
  'node',
  'pod',
  'storage',
  'config',
  'desired',
  'versions',
  'creation',
  'helm',
  'dns',
  'webhook',
  'queue',
] as const;
export type ViewName = (typeof viewNames)[number];

export const isViewName = (name: unknown): name is ViewName => viewNames.includes(name as ViewName);
