/** Where the page offers sharing. */
export const shareMenu = {
  share: 'Share',
  ending: 'Share this run',
  palette: 'Share this session',
} as const;
