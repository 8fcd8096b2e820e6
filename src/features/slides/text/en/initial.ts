/** Where the page offers slides and presenting. */
export const slidesMenu = {
  tab: 'Slides',
  present: 'Present',
  notes: 'Presenter notes',
  make: 'Make slides',
} as const;
