/** Where the first screen offers lessons. */
export const lessonMenu = {
  quickTour: 'Take a quick tour',
  tour: 'Take the tour',
  course: 'Start the course',
  continueCourse: 'Continue the course',
  lessons: 'All lessons',
  outage: 'Lesson: replay a real outage',
  capstone: 'Capstone lesson: keep a shop running',
} as const;
