import { exists, parentOf } from '../shell/world.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';

/** -f -r -R -v. */
export function rm(call: ToolCall): number {
  const { words, out, err, files, world } = call;
  const { options, rest } = optionsOf(words);
  const isDeep = options.has('r') || options.has('R');
  const fail = (name: string, problem: string): false => {
    if (world.isGnu) err(`rm: cannot remove '${name}': ${problem}\n`);
    else
      err(`rm: ${problem === 'Is a directory' ? `'${name}' is a directory` : `can't remove '${name}': ${problem}`}\n`);
    return false;
  };
  const remove = (name: string): boolean => {
    const path = call.path(name);
    const isLink = files.linkOf?.(path) !== undefined;
    const entries = isLink ? undefined : files.list(path);
    if (!isLink && !exists(files, path)) return options.has('f') || fail(name, 'No such file or directory');
    if (entries && (!isDeep || path === '/')) return fail(name, 'Is a directory');
    const isGuarded = files.denial !== undefined && !world.leniency?.ignoresPermissions;
    if (isGuarded && entries?.map((entry) => remove(`${name}/${entry}`)).includes(false)) return false;
    const problem = files.denial?.(parentOf(path), 'w');
    if (entries && isGuarded && problem !== undefined) return fail(name, problem);
    if (entries) files.removeDirectory(path);
    else if (!files.remove(path)) return fail(name, problem ?? refusalAt(call, path));
    if (options.has('v')) out(`removed ${entries ? 'directory ' : ''}'${name}'\n`);
    return true;
  };
  return Number(rest.map(remove).includes(false));
}

/** A file in a writable directory can't be removed if it's a mount point, or another user's in a sticky directory. */
const refusalAt = ({ files }: ToolCall, path: string): string =>
  files.denial?.(path, 'w') === 'Read-only file system' ? 'Resource busy' : 'Operation not permitted';

export function rmdir(call: ToolCall): number {
  const { words, err, files, world } = call;
  let code = 0;
  for (const name of optionsOf(words).rest) {
    const path = call.path(name);
    const inside = files.list(path);
    const denied = world.leniency?.ignoresPermissions ? undefined : files.denial?.(parentOf(path), 'w');
    if (inside?.length === 0 && denied === undefined) {
      files.removeDirectory(path);
      continue;
    }
    const problem = inside
      ? (denied ?? 'Directory not empty')
      : files.read(path) === undefined
        ? 'No such file or directory'
        : 'Not a directory';
    err(`rmdir: ${world.isGnu ? 'failed to remove ' : ''}'${name}': ${problem}\n`);
    code = 1;
  }
  return code;
}
