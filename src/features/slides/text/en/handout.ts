/** Printing slides as a handout. */
export const handout = {
  title: 'Print a handout',
  text: "Each slide is printed with a picture of the stage. To get a file, choose Save as PDF in your browser's print dialog.",
  served: 'Everyone who is connected sees the slides change while the pictures are taken.',
  notes: 'Include speaker notes',
  answers: 'Include answers',
  laterSlides: 'Even without answers, later slides can show the result of a prediction.',
  print: 'Print',
  cancel: 'Cancel',
  close: 'Close',
  progress: 'Preparing slide {{at}} of {{count}}…',
  ready: 'The handout is ready. You can change the options and print it again.',
  canceled: 'Canceled. Nothing was printed.',
  failed: "The handout couldn't be prepared: {{message}}",
  notShown: "Slide {{at}} didn't open. Check it in the list of slides, then try again.",
  picture: 'The stage at {{time}}',
  speakerNotes: 'Speaker notes',
} as const;
