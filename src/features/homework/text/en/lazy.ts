/** Where the page offers homework. */
export const homeworkMenu = {
  tabs: { handOut: 'Hand out', grade: 'Grade' },
  handOut: 'Hand out homework',
  grade: 'Grade homework',
  fromEditor: 'Hand out',
} as const;
