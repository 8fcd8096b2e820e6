/** The list of other futures, and the parts of their names. A part's first word is lowercased after a comma. */
export const futures = {
  about:
    'When you rewind or undo, the run that you leave is kept here. You can compare it with this one, or go back to it.',
  none: 'There are no other futures.',
  span: 'Began at {{time}} and ran for {{span}}',
  named: '{{side}}: {{name}}',
  unchanged: 'No changes',
  long: '{{first}}, made {{count}} more changes, then {{last}}',
  faults: {
    'power-off': 'Powered off {{name}}',
    'power-on': 'Powered on {{name}}',
    stop: 'Stopped {{name}}',
    start: 'Started {{name}}',
  },
  did: {
    scale: 'Scaled {{name}} to {{to}}',
    image: 'Updated {{name}} to {{to}}',
    restart: 'Restarted {{name}}',
    rollBack: 'Rolled back {{name}}',
    autoscale: 'Added an autoscaler to {{name}}',
    expose: 'Exposed {{name}}',
    create: 'Created {{name}}',
    delete: 'Deleted {{name}}',
    drain: 'Drained {{name}}',
    cordon: 'Cordoned {{name}}',
    uncordon: 'Uncordoned {{name}}',
    traffic: 'Set the load on {{name}} to {{to}} per second',
    apply: 'Applied a manifest',
    'delete-manifest': "Deleted a manifest's objects",
    import: 'Imported an app',
    run: 'Ran “{{line}}”',
  },
} as const;
