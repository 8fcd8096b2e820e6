/** The running order of a class, in the Teach panel. */
export const runningOrder = {
  title: 'A {{minutes}}-minute class',
  list: 'Running order',
  minutes: '{{minutes}} min',
  done: 'Done',
  stoppedAt: 'Slide {{at}} of {{count}}',
  next: 'Next: {{part}}',
  parts: { join: 'Join', lecture: 'Lecture', activity: 'Activity', recap: 'Recap', homework: 'Homework' },
  about: {
    join: 'Students scan a QR code and try a first question. Each phone shows a letter to hold up, and nobody signs in.',
    joinCounted: 'Students scan a QR code and vote on a first question. Nobody signs in.',
    joinClass: 'Students scan a QR code, or enter the code {{code}}. They then follow your slides and vote on them.',
    lecture: 'Kubernetes architecture, with predictions for the class and speaker notes.',
    activity: 'In “Who acts next?”, students name each component in a chain of events, on their own phones.',
    activityClass: 'Each student prepares a shop, and you break the cluster in three rounds.',
    recap: 'The class votes on questions that apply the lecture to new cases.',
    homework: 'Send lessons as a link or a file, and grade the hand-ins in this browser.',
  },
  showCode: 'Show the QR code',
  present: { lecture: 'Present the lecture', recap: 'Present the recap' },
  continue: 'Continue at slide {{at}}',
  preview: 'Preview or edit',
  share: 'Send or embed',
  play: 'Play a round here',
  rounds:
    'Scan the code, and play as many of the rounds as you can. Work in pairs: agree on each answer before you select it. Your results stay on your phone.',
  startOver: 'Start over',
  confirm: 'The running order returns to Join, and the slides to their beginning. Your edits to the slides stay.',
  confirmClass:
    "It also clears all votes on slides, which can't be undone. The students stay: for another group, start the server with another --data folder.",
  notCleared: "The votes weren't cleared, because the server didn't answer. Try again when it's running.",
} as const;
