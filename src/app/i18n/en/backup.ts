/** The file that backs up all the work in this browser. */
export const backup = {
  title: 'Backup',
  evictable:
    'This browser hasn’t granted persistent storage, so it can delete your work. Safari does that after seven days without a visit.',
  persistent: 'This browser has granted persistent storage, so your work stays until you clear the site’s data.',
  contents:
    'A backup is one file with your sessions, slides, drafts, notes, finished and unfinished lessons, exams and homework.',
  download: 'Back up everything',
  restore: 'Restore a backup',
  reload: 'Reload',
  restored_one: 'Added 1 item to the work in this browser. Reload the page to see it everywhere.',
  restored_other: 'Added {{count}} items to the work in this browser. Reload the page to see them everywhere.',
  differs_one: '1 item differs from the one in this browser, so both were kept. See “Other versions” in Sessions.',
  differs_other:
    '{{count}} items differ from those in this browser, so both were kept. See “Other versions” in Sessions.',
  versions: {
    title: 'Other versions',
    text: 'A backup and this browser had different versions of this work. Switching reloads the page and keeps both.',
    inUse: 'Version in use: {{details}}',
    use: 'Use this version',
    failed: 'This browser couldn’t save the change. Free up storage and try again.',
  },
  edits: {
    title: 'Unsaved text in editors',
    details_one: '1 text, {{length}} characters',
    details_other: '{{count}} texts, {{length}} characters',
  },
  failed_one: '1 item is damaged or couldn’t be saved. Keep the file, free up storage and try again.',
  failed_other: '{{count}} items are damaged or couldn’t be saved. Keep the file, free up storage and try again.',
  nothingNew: 'This browser already has everything in the backup.',
  empty: '{{file}} is empty. Choose a file that you saved with “Back up everything”.',
  invalid: '{{file}} is damaged or isn’t a backup. Choose a file that you saved with “Back up everything”.',
  newer: '{{file}} requires a newer version of Kubeglass. Reload this page to update.',
  incomplete: 'Saved sessions couldn’t be read, so some may be missing from this backup. Try again later.',
  error: 'Something went wrong: {{message}}',
} as const;
