import { formatTime } from '../../apimachinery/time.ts';
import type { Actor, Machine } from '../../engine/index.ts';
import { machineFiles } from '../../linux/index.ts';
import type { ToolCall } from '../../userland/terminal/index.ts';
import { optionsOf } from '../../userland/tools/options.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { formatEntry, journalOf } from './journal.ts';
import { commandOf } from './processes.ts';
import {
  disabledUnits,
  fail,
  pidOf,
  rejectOptions,
  serviceOf,
  table,
  unitsOf,
  unsupported,
  withSuffix,
} from './units.ts';
import { notSimulatedNote } from '../../contracts/support.ts';

const UNITS = '/usr/lib/systemd/system';
const WANTS = '/etc/systemd/system/multi-user.target.wants';
const QUERIES = ['status', 'is-active', 'is-enabled', 'cat'];
const ACTIONS = ['start', 'stop', 'restart', 'enable', 'disable'];

/**
 * `systemctl`. As in systemctl(1), it exits with 3 if a unit isn't active, and with 4 or 5 if there is no such unit.
 * Differs: the only systemd units are the Kubernetes components and the container runtime that don't run in pods. After
 * a power cut, a stopped unit stays stopped and a disabled one starts; only `reboot` follows `systemctl enable`.
 */
export function systemctl(cluster: ClusterControl, machine: Machine, call: ToolCall): number {
  const { options, rest } = optionsOf(call.words, 'nt', ['lines', 'type']);
  const rejected = rejectOptions(call, options, 'now no-pager l full q quiet a all n lines t type');
  if (rejected) return rejected;
  const [verb = 'list-units', ...names] = rest;
  const units = unitsOf(cluster, machine);
  // Unit files are read at each start, so there is nothing to reload.
  if (verb === 'daemon-reload') return 0;
  if (verb === 'reboot' || verb === 'poweroff') return shutDown(cluster, machine, verb);
  if (verb === 'list-units') return (call.out(listUnits(cluster, units, options.has('a') || options.has('all'))), 0);
  if (![...QUERIES, ...ACTIONS].includes(verb))
    return unsupported(call, `"${verb}"`, `You can use ${[...QUERIES, ...ACTIONS].join(', ')} and list-units.`);
  if (names.length === 0) return fail(call, 'Too few arguments.');
  const codes = names.map(withSuffix).map((service) => {
    const actor = units.find((unit) => serviceOf(unit) === service);
    if (QUERIES.includes(verb))
      return actor ? query(cluster, actor, verb, call, options) : fail(call, `Unit ${service} could not be found.`, 4);
    if (!actor) return fail(call, `Failed to ${verb} ${service}: Unit ${service} not found.`, 5);
    return (change(cluster, actor, verb, call, options.has('now')), 0);
  });
  return Math.max(...codes);
}

function stateOf({ supervisor }: ClusterControl, actor: Actor): readonly [active: string, sub: string] {
  if (actor.alive) return ['active', 'running'];
  return supervisor.restartOf(actor) ? ['activating', 'auto-restart'] : ['inactive', 'dead'];
}

const enablementOf = (actor: Actor): string => (disabledUnits(actor.machine).has(actor) ? 'disabled' : 'enabled');

function listUnits(cluster: ClusterControl, units: readonly Actor[], isAll: boolean): string {
  const rows = units.map((actor) => [serviceOf(actor), 'loaded', ...stateOf(cluster, actor)]);
  return table([['UNIT', 'LOAD', 'ACTIVE', 'SUB'], ...rows.filter((row) => isAll || row[2] !== 'inactive')], 1);
}

function query(
  cluster: ClusterControl,
  actor: Actor,
  verb: string,
  call: ToolCall,
  options: Map<string, string>,
): number {
  if (verb === 'cat') return (call.out(unitFiles(actor)), 0);
  const lines = Number(options.get('n') ?? options.get('lines') ?? 10);
  const word = verb === 'is-enabled' ? enablementOf(actor) : stateOf(cluster, actor)[0];
  if (verb === 'status') call.out(status(cluster, actor, lines));
  else if (!options.has('q') && !options.has('quiet')) call.out(`${word}\n`);
  return verb === 'is-enabled' ? Number(word === 'disabled') : actor.alive ? 0 : 3;
}

function dropInsOf(actor: Actor): readonly string[] {
  const paths = [...machineFiles(actor.machine).keys()];
  return paths.filter((path) => path.includes(`systemd/system/${serviceOf(actor)}.d/`) && path.endsWith('.conf'));
}

function unitFiles(actor: Actor): string {
  const [binary] = commandOf(actor).split(' ');
  const unit = `# ${UNITS}/${serviceOf(actor)}\n[Service]\nExecStart=${actor.component === 'kubelet' ? '/usr/bin/kubelet' : binary}\nRestart=always\nRestartSec=10\n\n[Install]\nWantedBy=multi-user.target\n`;
  return [unit, ...dropInsOf(actor).map((path) => `# /${path}\n${machineFiles(actor.machine).get(path)}`)].join('\n');
}

function status(cluster: ClusterControl, actor: Actor, count: number): string {
  const service = serviceOf(actor);
  const [active, sub] = stateOf(cluster, actor);
  const since = formatTime(actor.changesAtUs.at(-1) ?? 0).replace(/T(.*)Z/, ' $1 UTC');
  const journal = count > 0 ? journalOf(cluster, actor).slice(-count) : [];
  return [
    `${active === 'inactive' ? '○' : '●'} ${service}`,
    `     Loaded: loaded (${UNITS}/${service}; ${enablementOf(actor)}; preset: enabled)`,
    ...dropInsOf(actor).map((path) => `    Drop-In: /${path}`),
    `     Active: ${active} (${sub})${active === 'activating' ? ' (Result: exit-code)' : ''} since ${since}`,
    ...(active === 'activating' ? [`    Process: ${pidOf(actor)} ExecStart=${commandOf(actor)} (code=exited)`] : []),
    ...(actor.alive
      ? [
          `   Main PID: ${pidOf(actor)} (${actor.component})`,
          `     CGroup: /system.slice/${service}`,
          `             └─${pidOf(actor)} ${commandOf(actor)}`,
        ]
      : []),
    ...(journal.length > 0 ? ['', ...journal.map((entry) => formatEntry(actor.machine, entry))] : []),
    '',
  ].join('\n');
}

const CONTAINERD_FILE = '/etc/containerd/config.toml';

function change(cluster: ClusterControl, actor: Actor, verb: string, call: ToolCall, isNow: boolean): void {
  const disabled = disabledUnits(actor.machine);
  const service = serviceOf(actor);
  if (verb === 'enable' && disabled.delete(actor))
    call.err(`Created symlink ${WANTS}/${service} → ${UNITS}/${service}.\n`);
  if (verb === 'disable' && !disabled.has(actor)) {
    disabled.add(actor);
    call.err(`Removed "${WANTS}/${service}".\n`);
  }
  if (/^(re)?start$/.test(verb) && actor.component === 'containerd' && call.files.read(CONTAINERD_FILE) !== undefined)
    call.err(`${notSimulatedNote(CONTAINERD_FILE, 'containerd starts with its default settings')}\n`);
  const effect = isNow && verb === 'enable' ? 'start' : isNow && verb === 'disable' ? 'stop' : verb;
  if (effect === 'restart' || effect === 'start' || effect === 'stop') {
    cluster.onNodeCommand?.(effect, actor.id);
    cluster.supervisor[effect](actor);
  }
  cluster.onFault?.();
}

/** The delay lets the command return before the connection closes. */
const SHUTDOWN_DELAY_US = 100_000;

/** Shuts a machine down gracefully. After a reboot, the enabled units start. */
export function shutDown(cluster: ClusterControl, machine: Machine, verb: 'reboot' | 'poweroff'): number {
  const { supervisor, assembly, engine } = cluster;
  const host = assembly.hosts.get(machine.name)!;
  let isDone = false;
  const whenOff = (): void => {
    if (isDone || assembly.hosts.get(machine.name) !== host) return;
    isDone = true;
    for (const unit of unitsOf(cluster, machine)) supervisor[disabledUnits(machine).has(unit) ? 'stop' : 'start'](unit);
    if (verb === 'reboot') {
      cluster.onNodeCommand?.('power-on', machine.name);
      supervisor.powerOn(host);
    }
    cluster.onFault?.();
  };
  engine.after(SHUTDOWN_DELAY_US, () => {
    cluster.onNodeCommand?.('shutdown', machine.name);
    supervisor.shutdown(host, whenOff);
    cluster.onFault?.();
  });
  return 0;
}
