/** The guide's controls, which all of its sources share. */
export const guide = {
  caption: 'Caption',
  back: 'Back',
  next: 'Next',
  moreActions: 'More',
  check: 'Check',
  run: 'Run',
  unfold: 'Show all',
  fold: 'Show less',
  progress: '{{current}} of {{total}}',
  prediction: 'Prediction',
  question: 'Question',
  correct: 'Correct',
  incorrect: 'Incorrect',
  retry: 'Not quite. Try another answer.',
  votes_one: '{{count}} answer',
  votes_other: '{{count}} answers',
} as const;
