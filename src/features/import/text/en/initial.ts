/** Where the page offers an import. */
export const importMenu = {
  scenario: 'Import your app …',
  yaml: 'Try your own YAML',
  next: 'Your own YAML',
  copiedFiles: 'Import as an app',
  palette: 'Import your app or a cluster dump',
} as const;
