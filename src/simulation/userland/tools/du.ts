import { refuses } from '../../contracts/leniency.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import { exists } from '../shell/world.ts';
import { human, KIB } from './bytes.ts';
import type { ContainerCall, ToolCall } from './call.ts';
import { statusOf } from './file-mode.ts';
import { optionsOf } from './options.ts';

/** The files that `du` measures, by absolute path. */
export interface UsageTree {
  has(path: string): boolean;
  /** Returns the names in a directory, or the bytes that a file takes up. */
  open(path: string): readonly string[] | number;
  /** Whether `-x` skips a directory. */
  isMountPoint?(path: string): boolean;
}

const NODE_DIRECTORY = /\/var\/lib\/(containerd|docker|kubelet\/pods)$/;
const INCOMPLETE = "a pod doesn't see its node's images, writable layers or emptyDirs. To count them, run ssh NODE du.";

/** `du` in a container. */
export function du(call: ContainerCall): number {
  const { files, err } = call;
  let isIncomplete = false;
  const open: UsageTree['open'] = (path) => {
    const { type, size } = statusOf(files, path);
    isIncomplete ||= NODE_DIRECTORY.test(path) && type === 'd';
    return type === 'd' ? files.list(path)! : size;
  };
  const code = reportUsage(call, { has: (path) => exists(files, path), open }, human);
  if (isIncomplete) err(`${kubeglassNote(INCOMPLETE)}\n`);
  return code;
}

/** `du [-achkms] [-d DEPTH] [PATH…]`. Differs: sizes aren't rounded up to blocks, and directories take no space. */
export function reportUsage(call: ToolCall, tree: UsageTree, readable: (bytes: number) => string): number {
  const { words, out, err, world } = call;
  const { options, rest } = optionsOf(words, 'd');
  const most = options.has('s') ? 0 : Number(options.get('d') ?? Infinity);
  const unit = options.has('m') ? KIB * KIB : KIB;
  const print = (bytes: number, name: string): void =>
    out(`${options.has('h') ? readable(bytes) : Math.ceil(bytes / unit)}\t${name}\n`);
  const measure = (name: string, depth: number): number => {
    if (depth > 0 && options.has('x') && tree.isMountPoint?.(call.path(name))) return 0;
    const found = tree.open(call.path(name));
    const isFile = typeof found === 'number';
    const inside = (entry: string): number => measure(`${name.replace(/\/$/, '')}/${entry}`, depth + 1);
    const bytes = isFile ? found : found.reduce((sum, entry) => sum + inside(entry), 0);
    if (depth === 0 || (depth <= most && (!isFile || options.has('a')))) print(bytes, name);
    return bytes;
  };
  let [total, code] = [0, 0];
  for (const name of rest.length > 0 ? rest : ['.']) {
    if (tree.has(call.path(name)) || !refuses(world.leniency, 4)) total += measure(name, 0);
    else {
      err(`du: ${world.isGnu ? `cannot access '${name}'` : name}: No such file or directory\n`);
      code = 1;
    }
  }
  if (options.has('c')) print(total, 'total');
  return code;
}
