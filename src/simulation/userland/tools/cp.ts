import { refuses } from '../../contracts/leniency.ts';
import type { Process } from '../../engine/index.ts';
import { baseName, exists, isDirectory, paddingOf, parentOf } from '../shell/world.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';
import { NO_SPACE } from '../../contracts/no-space.ts';

/** `cp` and `mv`, with -r, -R and -a for directories. */
export function* cp(call: ToolCall): Process<number> {
  const { words, err, files, world } = call;
  const { options, rest } = optionsOf(words, 't');
  const tool = baseName(words[0]);
  const last = options.get('t') ?? rest.at(-1);
  const names = options.has('t') ? rest : rest.slice(0, -1);
  if (last === undefined || names.length === 0)
    return (
      err(
        world.isGnu
          ? `${tool}: missing file operand\n`
          : `BusyBox v1.37.0 multi-call binary.\n\nUsage: ${tool} [OPTIONS] SOURCE... DEST\n`,
      ),
      1
    );
  const target = call.path(last);
  const isInto = isDirectory(files, target);
  let code = 0;
  const fail = (text: string): void => {
    err(`${tool}: ${text}\n`);
    code = 1;
  };
  if (names.length > 1 && !isInto) return (fail(`target '${last}' is not a directory`), code);
  for (const name of names) {
    const from = call.path(name);
    const to = isInto && !/(^|\/)\.$/.test(name) ? `${target === '/' ? '' : target}/${baseName(from)}` : target;
    const isFolder = isDirectory(files, from);
    const isMoved = tool === 'mv' && !world.leniency?.ignoresPermissions;
    const refusal = isMoved ? files.denial?.(parentOf(from), 'w') : files.denial?.(from, 'r');
    if (!isFolder && files.read(from) === undefined) {
      const what = world.isGnu
        ? `cannot stat '${name}'`
        : tool === 'mv'
          ? `can't rename '${name}'`
          : `can't stat '${name}'`;
      fail(`${what}: No such file or directory`);
    } else if (isFolder && tool === 'cp' && !['r', 'R', 'a'].some((letter) => options.has(letter)))
      fail(world.isGnu ? `-r not specified; omitting directory '${name}'` : `omitting directory '${name}'`);
    else if (options.has('n') && exists(files, to)) continue;
    else if (refusal !== undefined)
      fail(`${world.isGnu ? 'cannot' : "can't"} ${tool === 'mv' ? 'move' : 'open'} '${name}': ${refusal}`);
    else if (from === to) fail(`'${name}' and '${last}' are the same file`);
    else if (options.has('i') && !(yield* mayOverwrite(call, to, isInto ? to : last))) continue;
    else {
      const problem = copy(call, from, to, tool === 'mv' || options.has('p') || options.has('a'));
      if (problem === NO_SPACE)
        fail(`${world.isGnu ? `error writing '${isInto ? to : last}'` : 'write error'}: ${problem}`);
      else if (problem !== undefined)
        fail(`${world.isGnu ? 'cannot create regular file' : "can't create"} '${isInto ? to : last}': ${problem}`);
      else if (tool === 'mv' && isFolder) files.removeDirectory(from);
      else if (tool === 'mv') files.remove(from);
      if (problem === undefined && options.has('v')) call.out(`'${name}' -> '${isInto ? to : last}'\n`);
    }
  }
  return code;
}

/** Asks before `-i` replaces a file. */
function* mayOverwrite({ words, files, world, err, input }: ToolCall, path: string, name: string): Process<boolean> {
  if (files.read(path) === undefined || !refuses(world.leniency, 4)) return true;
  err(`${baseName(words[0])}: overwrite '${name}'? `);
  return /^y/i.test((yield* input.line()) ?? '');
}

/** A new file gets the source's mode without the umask's bits. `preserves` keeps the whole mode and the owner. */
function copy(call: ToolCall, from: string, to: string, preserves: boolean): string | undefined {
  const { files } = call;
  const isNew = !exists(files, to);
  const { uid, gid, mode } = files.ownerOf(from);
  const problem = copyContent(call, from, to, preserves);
  if (problem !== undefined) return problem;
  if (preserves || (isNew && !isDirectory(files, to))) files.change(to, { mode: preserves ? mode : mode & 0o755 });
  if (preserves) files.change(to, { uid, gid });
  return undefined;
}

function copyContent(call: ToolCall, from: string, to: string, preserves: boolean): string | undefined {
  const { files } = call;
  const names = files.list(from);
  if (names === undefined) {
    if (!isDirectory(files, parentOf(to))) return 'No such file or directory';
    return files.denial?.(from, 'r') ?? copyFile(call, from, to);
  }
  // Copying a directory into itself would never end.
  if (`${to}/`.startsWith(`${from}/`)) return 'cannot copy a directory into itself';
  if (!isDirectory(files, to)) {
    const problem = files.makeDirectory(to);
    if (problem !== undefined) return problem;
  }
  for (const name of names) {
    const [source, target] = [`${from}/${name}`, `${to}/${name}`];
    const link = files.linkOf?.(source);
    const problem = link === undefined ? copy(call, source, target, preserves) : files.link?.(target, link);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Within one file system, `mv` needs no free space. */
function isRename({ words, files, world }: ToolCall, from: string, to: string): boolean {
  if (baseName(words[0]) !== 'mv' || !files.space || world.leniency?.ignoresWriteErrors) return false;
  const { mountPoint, usedBytes, totalBytes } = files.space(from);
  return mountPoint === files.space(to).mountPoint && usedBytes <= totalBytes;
}

function copyFile(call: ToolCall, from: string, to: string): string | undefined {
  const { files, world } = call;
  const [text, padding] = [files.read(from) ?? '', paddingOf(files, from)];
  const problem = files.write(to, text, false);
  if (!files.pad || world.leniency?.ignoresWriteErrors || (problem ?? NO_SPACE) !== NO_SPACE) return problem;
  // A link, or a file of the image, frees less space than its copy takes.
  const freesSpace = files.linkOf?.(from) === undefined && (padding > 0 || files.space?.(from).mountPoint !== '/');
  if (freesSpace && isRename(call, from, to)) files.remove(from);
  // It may fit without the old content. Truncating is a last resort, because a directory's watchers see each write.
  return (problem && (files.write(to, '', false) ?? files.write(to, text, false))) ?? files.pad(to, padding);
}
