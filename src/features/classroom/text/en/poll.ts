/** The QR code that a presenter shows, and the ballot that it opens. */
export const poll = {
  code: 'QR code for the question',
  open: 'Preview the phone view',
  tooLong: 'This question is too long for a QR code. Shorten it, or click here to open it.',
  noQuestion:
    'No question is open, and this session is too long for a QR code. To send it, use Share after presenting.',
  hint: 'Scan the code, choose an answer and hold up your phone to show its letter and color.',
  scan: 'Scan the code and choose an answer.',
  answers_one: '{{count}} answer',
  answers_other: '{{count}} answers',
  counted: 'Your answer was counted. Watch the main screen.',
  sending: 'Sending your answer…',
  hold: 'Hold up your phone so your answer can be counted.',
  again: 'Choose another answer',
  closed: 'The vote is closed. Watch the main screen.',
  second: 'Second vote. Choose again, even if your answer is the same.',
  own: 'Your answer',
  ownCorrect: 'Your answer is correct',
  solution: 'Correct answer',
  cut: 'This link is incomplete. Scan the code again.',
  classHint: 'Everyone who opens this gets their own copy of the cluster, as it is now.',
} as const;
