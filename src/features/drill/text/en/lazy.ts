/** Where the page offers the drill. */
export const drillMenu = {
  run: 'Run failure drill',
  effect: 'Tries every node and zone',
  offer: 'The drill fails each node and zone on a copy of this cluster.',
  afterImport: 'Import and run failure drill',
} as const;
