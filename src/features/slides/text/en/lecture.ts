/** Where the page offers the built-in lecture. Its own text is in `lessons/lecture.md`. */
export const lecture = {
  open: 'Open the lecture',
  about: 'Kubernetes architecture, with predictions for the class and speaker notes.',
} as const;
