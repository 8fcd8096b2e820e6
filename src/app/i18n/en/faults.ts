/**
 * Text for each fault. `name` goes before a target, and is the Break panel's default title. `menu` and `repair` are
 * for context menus, `repairName` for the Repair list, and `done` for the status line and the timeline.
 */
export const faults = {
  'power-off': {
    name: 'Power off',
    menu: 'Power off',
    done: 'Powered off {{what}}.',
  },
  'power-on': {
    repair: 'Power on',
    repairName: 'Power on',
    done: 'Powered on {{what}}.',
  },
  shutdown: {
    done: 'Started a graceful shutdown of {{what}}.',
  },
  'add-node': {
    name: 'Add a node',
    done: 'Added the node {{what}}.',
  },
  'write-manifest': {
    done: 'Wrote a static pod manifest on {{what}}.',
  },
  'remove-manifest': {
    done: 'Removed a static pod manifest from {{what}}.',
  },
  freeze: {
    name: 'Freeze',
    menu: 'Freeze {{name}}',
    done: 'Froze {{what}}.',
  },
  thaw: {
    repair: 'Unfreeze {{name}}',
    repairName: 'Unfreeze',
    done: 'Unfroze {{what}}.',
  },
  crash: {
    name: 'Crash',
    menu: 'Crash {{name}}',
    done: 'Crashed {{what}}.',
  },
  restart: {
    menu: 'Restart {{name}}',
    done: 'Restarted {{what}}.',
  },
  stop: {
    name: 'Stop',
    menu: 'Stop {{name}}',
    done: 'Stopped {{what}}.',
  },
  start: {
    repair: 'Start {{name}}',
    repairName: 'Start',
    done: 'Started {{what}}.',
  },
  'set-controllers': {
    done: 'Changed which controllers run.',
  },
  'crash-container': {
    name: 'Crash a container',
    menu: 'Crash container {{name}}',
    done: 'Crashed a container in {{what}}.',
  },
  'hang-container': {
    name: 'Hang a container',
    menu: 'Hang container {{name}}',
    done: 'Made a container in {{what}} stop responding.',
  },
  'resume-container': {
    repair: 'Resume container {{name}}',
    repairName: 'Resume container',
    done: 'Resumed a container in {{what}}.',
  },
  cut: {
    name: 'Cut a network link',
    menu: 'Cut its link to the API server',
    menu_all: 'Cut all its links',
    done: 'Cut a network link of {{what}}.',
  },
  slow: {
    name: 'Slow a network link',
    menu: 'Slow its link by 500 ms',
    done: 'Added latency to a network link of {{what}}.',
  },
  heal: {
    repair: 'Heal its link',
    repairName: 'Heal link',
    done: 'Restored a network link of {{what}}.',
  },
  drop: {
    done: 'Dropped a message in transit ({{what}}).',
  },
  'fill-disk': {
    name: 'Fill a disk',
    menu: 'Fill its disk',
    repair: 'Free its disk space',
    repairName: 'Free disk space',
    done: 'Changed the disk usage of {{what}}.',
  },
  'fill-memory': {
    name: 'Fill the memory',
    menu: 'Fill its memory',
    repair: 'Free its memory',
    repairName: 'Free memory',
    done: 'Changed the memory usage of {{what}}.',
  },
  'delete-machine': {
    name: 'Delete a machine',
    menu: 'Delete its machine in the cloud',
    done: 'Deleted the machine of {{what}}.',
  },
  'set-quota': {
    name: 'Use up the quota',
    menu: 'Use up the machine quota',
    repair: 'Raise the machine quota',
    repairName: 'Raise quota',
    done: 'Changed the cloud quota for {{what}}.',
  },
  processOn: '{{process}} on {{node}}',
} as const;
