/** Choosing a built-in lesson to teach with. */
export const lessonPicker = {
  search: 'Search lessons',
  chapter: 'Chapter',
  all: 'All chapters',
  tour: 'Tour',
  challenges: 'Challenges',
  list: 'Lessons',
  none: 'No lesson matches. Try another word or chapter.',
  preview: 'Preview',
  try: 'Try it in a new tab',
  failed: "The steps couldn't be downloaded. Check your connection and reload the page.",
} as const;
