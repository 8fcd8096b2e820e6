/** Lessons as slides and the user's own decks, in the Teach panel. */
export const teachSlides = {
  title: 'Other slides',
  about: 'Present any lesson with a live cluster on each slide, or make your own slides.',
  lecture: 'Open the lecture on Kubernetes architecture',
  make: 'Make slides',
  edit: 'Edit the open slides',
  choose: 'Choose a lesson',
  file: 'Open your file',
  present: 'Present',
  open: 'Open as slides',
  insert: 'Insert',
  close: 'Close',
} as const;
