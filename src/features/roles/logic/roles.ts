// Which components a person stands in for. It follows from the command log, so rewinding and links need nothing else.
import { inspectionOf, type FaultCommand, type LoggedCommand, type Tables } from '../../../protocol/index.ts';

export const roles = ['node', 'replicaset', 'scheduler'] as const;
export type Role = (typeof roles)[number];

const CONTROLLERS = {
  node: ['node-lifecycle-controller', 'taint-eviction-controller'],
  replicaset: ['replicaset-controller'],
} as const;

export const componentOf = (role: Role): string =>
  role === 'scheduler' ? 'kube-scheduler' : 'kube-controller-manager';

/** All replicas of a role's component. */
export const processesOf = (role: Role, { actors }: Pick<Tables, 'actors'>) =>
  [...actors.values()].filter(({ component }) => component === componentOf(role));

/** The last command up to a time that turned a role's component on or off. */
function lastSwitch(role: Role, log: readonly LoggedCommand[], us: number): FaultCommand | undefined {
  const switches = ({ fault, target }: FaultCommand): boolean =>
    role === 'scheduler' ? String(target).includes('kube-scheduler') : fault === 'set-controllers';
  const found = log.findLast(({ atUs, command }) => atUs <= us && command.type === 'fault' && switches(command));
  return found?.command as FaultCommand | undefined;
}

const entriesOf = ({ controllers = '*' }: FaultCommand): string[] => controllers.split(',').map((one) => one.trim());

/** The roles that are played at a time. `tables` must show that time. */
export const playedRoles = (log: readonly LoggedCommand[], us: number, tables: Pick<Tables, 'actors'>): Role[] =>
  roles.filter((role) => {
    const command = lastSwitch(role, log, us);
    if (!command?.takeOver) return false;
    // A reboot starts the scheduler again.
    if (role === 'scheduler') return processesOf(role, tables).every(({ state }) => state === 'stopped');
    return entriesOf(command).includes(`-${CONTROLLERS[role][0]}`);
  });

/** The commands that take over some roles, or hand them back. Other controllers that are off stay off. */
export function switchCommands(
  changed: readonly Role[],
  isTaken: boolean,
  log: readonly LoggedCommand[],
  us: number,
  tables: Tables,
): FaultCommand[] {
  const on = (role: Role) => ({ type: 'fault', target: processesOf(role, tables).map(({ id }) => id) }) as const;
  const commands: FaultCommand[] = [];
  if (changed.includes('scheduler'))
    commands.push({ ...on('scheduler'), ...(isTaken ? { fault: 'stop', takeOver: true } : { fault: 'start' }) });
  const own = changed.flatMap((role) => (role === 'scheduler' ? [] : CONTROLLERS[role].map((name) => `-${name}`)));
  if (own.length === 0) return commands;
  const last = lastSwitch('node', log, us);
  const { disabled = [] } = inspectionOf(processesOf('node', tables)[0], 'kube-controller-manager') ?? {};
  const others = (last ? entriesOf(last) : ['*', ...disabled.map((name) => `-${name}`)]).filter(
    (one) => !own.includes(one),
  );
  const controllers = [...others, ...(isTaken ? own : [])].join(',');
  return [...commands, { ...on('node'), fault: 'set-controllers', controllers, takeOver: true }];
}

/** When the user last took a role while they had none. */
export function turnStartUs(log: readonly LoggedCommand[]): number {
  const isPlaying = (length: number): boolean =>
    playedRoles(log.slice(0, length), Infinity, { actors: new Map() }).length > 0;
  return log.findLast(({ command }, at) => command.type === 'fault' && isPlaying(at + 1) && !isPlaying(at))?.atUs ?? 0;
}
