/** Where the page offers the drill. */
export const drillMenu = {
  run: 'Run failure drill',
  effect: 'Tries every node and zone',
  offer: 'What survives when a node or a zone fails? The drill tries each failure on a copy of this cluster.',
  afterImport: 'Import and run failure drill',
} as const;
