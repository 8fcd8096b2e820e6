/** Where the first screen offers lessons. */
export const lessonMenu = {
  quickTour: 'Take a quick tour',
  tour: 'Take the tour',
  course: 'Start the course',
  continueCourse: 'Continue the course',
  outage: 'Replay a real outage',
  capstone: 'The capstone lesson',
} as const;
