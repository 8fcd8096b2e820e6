/** The lecture and lessons as slides, in the Teach panel. */
export const teachSlides = {
  lecture: '45-minute lecture',
  presentLecture: 'Present the lecture',
  browse: 'Preview',
  lessons: 'Any lesson as slides',
  about: 'Each step becomes a slide with a live cluster.',
  choose: 'Choose a lesson',
  file: 'Open your file',
  present: 'Present',
  open: 'Open as slides',
  insert: 'Insert',
  close: 'Close',
} as const;
