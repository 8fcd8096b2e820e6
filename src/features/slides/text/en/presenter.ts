/** The second window, for the one who presents. */
export const presenter = {
  endBlank: 'Show the presentation again',
  title: 'Notes',
  silent: "The main window isn't responding. It may be closed or busy. These notes resume when it responds.",
  paused: 'paused',
  runs: 'running',
  back: 'Back to the last bookmark',
  code: 'QR code for the class',
  next: 'Next:',
  slide: 'Slide',
  last: 'This is the last slide.',
  timeOfDay: 'Time of day',
  sinceStart: 'Since this window was opened',
  happened: 'What just happened',
  nothing: 'Nothing has happened except routine heartbeats.',
  own: 'Your notes',
  ownHint: 'Write your talking points here. They stay in this browser.',
} as const;
