/** Where the page offers homework. */
export const homeworkMenu = {
  homework: 'Homework',
  about: 'Send a lesson or exam tasks, and grade the hand-ins in your browser.',
  tabs: { handOut: 'Hand out', grade: 'Grade' },
  handOut: 'Hand out homework',
  grade: 'Grade homework',
  fromEditor: 'Hand out',
} as const;
