/** The live class in the Teach panel. */
export const teachClass = {
  title: 'Count votes with a live class',
  setUp: 'Students share a cluster on your computer.',
  install: 'Install the package',
  thenRun: ', and run:',
  copy: 'Copy',
  copied: 'Copied',
  next: "Open the teacher's link that it prints. Students join with a code, vote on your slides and keep their own shop alive.",
} as const;
