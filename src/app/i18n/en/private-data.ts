/** The warning before a link or a file with Secrets or imported values leaves the page. */
export const privateData = {
  file: { title: 'This file may contain private values', confirm: 'Download anyway' },
  link: { title: 'This link may contain private values', confirm: 'Copy anyway' },
  secrets:
    'It includes Secrets, or passwords in commands, arguments, URLs or ConfigMaps. Anyone who gets it can read them, even if you have deleted them. Share it only if they’re made up.',
  imported: 'It includes the environment values of objects that you imported. Anyone who gets it can read them.',
  show: 'Show the link anyway',
  cancel: 'Cancel',
} as const;
