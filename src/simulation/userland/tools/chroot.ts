import type { Process } from '../../engine/index.ts';
import { Shell } from '../shell/shell.ts';
import { type Files, isDirectory, normal, type World } from '../shell/world.ts';
import type { ContainerCall } from './call.ts';

/** `chroot /host COMMAND` runs the container's own programs with another directory as /. */
export function* chroot(call: ContainerCall): Process<number> {
  const { words, err, files, world } = call;
  const [, root, ...command] = words;
  if (root === undefined) return (err('Usage: chroot NEWROOT [PROG ARGS]\n'), 1);
  const path = call.path(root);
  const isAllowed = world.can('SYS_CHROOT');
  if (!isDirectory(files, path) || !isAllowed) {
    const problem = isDirectory(files, path) ? 'Operation not permitted' : 'No such file or directory';
    err(`chroot: ${world.isGnu ? 'cannot' : "can't"} change root directory to '${root}': ${problem}\n`);
    return world.isGnu ? 125 : 1;
  }
  const rooted = Object.create(world, { files: { value: below(files, path) } }) as World;
  const inner = new Shell(rooted);
  for (const [name, value] of call.variables) inner.variables.declare(name, { exported: true }, value);
  return yield* call.callIn(inner, command.length > 0 ? command : ['sh']);
}

function below(files: Files, root: string): Files {
  const at = (path: string): string => normal(`${root}/${path}`, '/');
  return {
    read: (path) => files.read(at(path)),
    write: (path, text, append) => files.write(at(path), text, append),
    remove: (path) => files.remove(at(path)),
    makeDirectory: (path) => files.makeDirectory(at(path)),
    removeDirectory: (path) => files.removeDirectory(at(path)),
    list: (path) => files.list(at(path)),
    sizeOf: (path) => files.sizeOf(at(path)),
    ownerOf: (path) => files.ownerOf(at(path)),
    change: (path, change) => files.change(at(path), change),
    denial: (path, access) => files.denial?.(at(path), access),
  };
}
