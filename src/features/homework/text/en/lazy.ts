/** Where the page offers homework. */
export const homeworkMenu = {
  homework: 'Homework',
  handOut: 'Hand out homework',
  grade: 'Grade homework',
  fromEditor: 'Hand out',
} as const;
