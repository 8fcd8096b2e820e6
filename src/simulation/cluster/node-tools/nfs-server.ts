import { isInCidr } from '../../apimachinery/cidr.ts';
import { NFS_PORT, type NfsReply } from '../../contracts/nfs.ts';
import type { PacketAnswer, PacketRequest } from '../../contracts/programs.ts';
import type { Machine } from '../../engine/index.ts';
import { type Kernel, runningKernel } from '../../linux/index.ts';
import { type Files, isDirectory, normal } from '../../userland/shell/world.ts';
import type { ToolCall } from '../../userland/terminal/index.ts';
import { optionsOf } from '../../userland/tools/options.ts';
import { fail, rejectOptions, unsupported } from './units.ts';

/** One client of one line in /etc/exports. */
interface Export {
  readonly path: string;
  /** `*`, an address or a CIDR range. */
  readonly client: string;
  readonly options: readonly string[];
}

const CLIENT = /^(\*|\d+(?:\.\d+){3}(?:\/\d\d?)?)?(?:\((.*)\))?$/;
const exported = new WeakMap<Kernel, readonly Export[]>();

/**
 * `exportfs -a` and `-r` export what /etc/exports lists. Without them, it lists the current exports.
 * Differs: a machine's NFS server reads only the `rw` option and clients given as `*`, an address or a CIDR range. It
 * doesn't squash root, can't be stopped, and needs `exportfs -a` again after a reboot.
 */
export function exportfs(machine: Machine, call: ToolCall): number {
  const { options, rest } = optionsOf(call.words);
  const rejected = rejectOptions(call, options, 'a r v');
  if (rejected) return rejected;
  if (rest.length > 0) return unsupported(call, 'exporting by argument', 'Edit /etc/exports, and run exportfs -a.');
  if (options.has('a') || options.has('r')) return loadExports(machine, call);
  for (const { path, client } of exported.get(runningKernel(machine)!) ?? [])
    call.out(`${path}\t${client === '*' ? '<world>' : client}\n`);
  return 0;
}

/** Handles `systemctl` for the NFS server's unit. Returns undefined for any other unit. */
export function nfsUnit(machine: Machine, call: ToolCall): number | undefined {
  const { options, rest } = optionsOf(call.words);
  if (rest.length !== 2 || !/^nfs(-kernel)?(-server)?(\.service)?$/.test(rest[1])) return undefined;
  const starts = /^(start|restart|reload)$/.test(rest[0]) || (rest[0] === 'enable' && options.has('now'));
  return starts
    ? loadExports(machine, call)
    : unsupported(call, `"${rest[0]}" for the NFS server`, 'You can use start, restart and exportfs.');
}

function loadExports(machine: Machine, call: ToolCall): number {
  const { files } = call;
  const exports = parseExports(files);
  if (typeof exports === 'string') return fail(call, `exportfs: ${exports}`);
  const kernel = runningKernel(machine)!;
  exported.set(kernel, exports);
  kernel.host.daemons.set(NFS_PORT, {
    isRunning: () => true,
    answer: (packet): PacketAnswer => ({ outcome: 'open', nfs: mount(files, exports, packet as PacketRequest) }),
  });
  return 0;
}

/** Returns the first problem as a string. Source: exports(5). */
function parseExports(files: Files): readonly Export[] | string {
  const exports: Export[] = [];
  for (const [index, line] of (files.read('/etc/exports') ?? '').split('\n').entries()) {
    const [path, ...clients] = line.split('#')[0].trim().split(/\s+/);
    if (path === '') continue;
    if (!isDirectory(files, normal(path, '/'))) return `Failed to stat ${path}: No such file or directory`;
    for (const text of clients.length > 0 ? clients : ['*']) {
      const match = CLIENT.exec(text);
      if (!match) return `/etc/exports:${index + 1}: can't use "${text}". Write *(rw), ADDRESS(rw) or CIDR(rw).`;
      const [, client = '*', options = ''] = match;
      exports.push({ path: normal(path, '/'), client, options: options.split(',') });
    }
  }
  return exports;
}

function mount(files: Files, exports: readonly Export[], { path, source = '' }: PacketRequest): NfsReply {
  const root = normal(path, '/');
  const found = exports.find((one) => `${root}/`.startsWith(one.path.replace(/\/?$/, '/')) && allows(one, source));
  if (!found) return 'access denied';
  return isDirectory(files, root) ? { files, root, isReadOnly: !found.options.includes('rw') } : 'no such directory';
}

const allows = ({ client }: Export, address: string): boolean =>
  client === '*' || client === address || (client.includes('/') && isInCidr(address, client));
