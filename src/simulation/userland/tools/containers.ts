import { kubeglassNote } from '../../contracts/support.ts';
import { programOf } from '../images/find.ts';
import { baseName } from '../shell/world.ts';
import { baseProgramsOf, isSystemProgram } from './base-programs.ts';
import { type ContainerCall, type ContainerTool, instant } from './call.ts';
import { withCheckedOptions } from './check-options.ts';
import { chroot } from './chroot.ts';
import { curl } from './curl/curl.ts';
import { dd } from './dd.ts';
import { df, mount, mountpoint } from './df.ts';
import { dig } from './dig.ts';
import { du } from './du.ts';
import { fallocate } from './fallocate.ts';
import { git } from './git.ts';
import { getent } from './getent.ts';
import { host } from './host.ts';
import { hostname } from './hostname.ts';
import { id } from './id.ts';
import { free, ifconfig, notPlayed, nproc, top, uptime } from './machine-state.ts';
import { nc } from './nc.ts';
import { hasBindTools, nslookup } from './nslookup.ts';
import { managerOf } from './package-managers.ts';
import { isExtra, isMissing } from './packages.ts';
import { systemOf } from './systems.ts';
import { packetTools } from './packet-tools.ts';
import { nsenter } from './nsenter.ts';
import { ping } from './ping.ts';
import { sharedTools } from './shared.ts';
import { netstat, route, ss } from './sockets.ts';
import { telnet } from './telnet.ts';
import { wget } from './wget.ts';
import { whoami } from './whoami.ts';
import { isDistroless, unmarked } from '../images/contents.ts';
import { isOwnTool } from '../images/own-tools.ts';
import { unsimulatedCommand } from '../images/unsimulated-command.ts';

export { isSystemProgram };

const ownId = instant((call: ContainerCall) => id(call, call.io.identity()));

/** The tools that exist only in containers. Each has one file and one line here. */
const containerTools = withCheckedOptions<ContainerCall>([
  ['chroot', chroot],
  ['curl', curl],
  ['dd', dd],
  ['df', instant(df)],
  ['du', instant(du)],
  ['fallocate', fallocate],
  ['free', instant(free)],
  ['groups', ownId],
  ['hostname', instant((call: ContainerCall) => hostname(call, call.io.ip))],
  ['getent', getent],
  ['git', git],
  ['id', ownId],
  ['ifconfig', instant(ifconfig)],
  ['mount', instant(mount)],
  ['mountpoint', instant(mountpoint)],
  ['nano', instant(notPlayed)],
  ['nc', nc],
  ['netstat', instant(netstat)],
  ['nproc', instant(nproc)],
  ['nsenter', nsenter],
  ['nslookup', nslookup],
  ['ping', ping],
  ['route', instant(route)],
  ['ss', instant(ss)],
  ['telnet', telnet],
  ['top', instant(top)],
  ['umount', instant(mount)],
  ['uptime', instant(uptime)],
  ['vi', instant(notPlayed)],
  ['vim', instant(notPlayed)],
  ['wget', wget],
  ['whoami', instant(whoami)],
]);

/** The images that provide these programs when a package installs them. */
const clients: Readonly<Record<string, string>> = {
  'redis-cli': 'redis:7',
  psql: 'postgres:16',
  pg_isready: 'postgres:16',
  pg_dump: 'postgres:16',
  mysql: 'mariadb:11',
  mysqladmin: 'mariadb:11',
  mysqldump: 'mariadb:11',
  python3: 'python:3.12',
  node: 'node:20',
  nginx: 'nginx:1.26',
  stress: 'stress',
  'stress-ng': 'stress',
};

const hasPacketTools = /(^|\/)netshoot(:|$|@)/;

/** The tools of DNS debugging images. */
const bindTools: ReadonlyMap<string, ContainerTool> = new Map<string, ContainerTool>([
  ['dig', dig],
  ['host', host],
]);

/** Returns the implementation of a program that a package installed. */
const installed = (name: string): ContainerTool | undefined =>
  containerTools.get(name) ??
  sharedTools.get(name) ??
  bindTools.get(name) ??
  packetTools.get(name) ??
  (Object.hasOwn(clients, name) ? programOf(clients[name], name, undefined) : instant(notPlayed));

/**
 * Resolves a name or path to a program in an image. System tools are found only in the standard bin directories.
 * `isInstalled` means that a package installed it in this container.
 */
export function findTool(path: string, image: string, isInstalled: boolean): ContainerTool | undefined {
  const name = baseName(path);
  if (isInstalled) return installed(name);
  if (isDistroless(image) && isSystemProgram(path)) return undefined;
  // The debug variants of distroless images keep their tools in /busybox.
  const isDebugTool = path === `/busybox/${name}` && image.includes('debug');
  if (path.includes('/') && !isDebugTool && !/^\/(usr\/)?(local\/)?s?bin\/[^/]+$/.test(path))
    return programOf(image, name, undefined) ?? ownTool(name, image);
  const tool =
    containerTools.get(name) ??
    sharedTools.get(name) ??
    (hasPacketTools.test(image) || name === 'ip' ? packetTools.get(name) : undefined) ??
    (hasBindTools(unmarked(image)) ? bindTools.get(name) : undefined) ??
    managerOf(name, image);
  const found = programOf(image, name, isMissing(name, image) ? undefined : tool) ?? ownTool(name, image);
  if (found || !baseProgramsOf(image).includes(name)) return found;
  return name === 'zsh' || name === 'dash' ? sharedTools.get('sh') : unsimulated;
}

const ownTool = (name: string, image: string): ContainerTool | undefined =>
  isOwnTool(name, image) ? instant((call: ContainerCall) => unsimulatedCommand(call, name)) : undefined;

/** Stands for a program of the real image, because "not found" would blame the image. */
const unsimulated = instant(({ words, err }: ContainerCall): number => {
  err(`${kubeglassNote(`the real image has ${baseName(words[0])}, but it isn't simulated, so it didn't run.`)}\n`);
  return 1;
});

/** Lists the programs in /bin or /usr/bin. BusyBox has all of its own in /bin. */
export function programsAt(directory: string, image: string): readonly string[] {
  const names = directory === '/usr/bin' && systemOf(image) === 'busybox' ? [] : baseProgramsOf(image);
  if (names.length === 0) return names;
  return [...names, ...[...containerTools.keys(), ...sharedTools.keys()].filter((name) => isExtra(name, image))];
}

export { redisCli } from '../images/redis-cli.ts';
export { redisServer } from '../images/redis-server.ts';
