/** Presenting. */
export const present = {
  region: 'Presenting',
  stop: 'Stop presenting',
  spotlight: 'Spotlight',
  code: 'QR code',
  notes: 'Notes in a second window',
  laser: 'Laser pointer',
  again: 'Watch again',
  terminal: 'Terminal',
  return: 'Return to slide {{number}}',
  returnHint: "The stage no longer shows this slide. Return to the slide's own cluster and view.",
  overview: 'Go to a slide',
  overviewHint: 'While presenting, you can also type a slide’s number and press Enter.',
  answerTo: 'Answer to slide {{number}}',
  close: 'Close',
} as const;
