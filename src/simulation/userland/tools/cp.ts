import { baseName, isDirectory, parentOf } from '../shell/world.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';

/** `cp` and `mv`, with -r, -R and -a for directories. */
export function cp(call: ToolCall): number {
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
    if (!isFolder && files.read(from) === undefined) {
      const what = world.isGnu
        ? `cannot stat '${name}'`
        : tool === 'mv'
          ? `can't rename '${name}'`
          : `can't stat '${name}'`;
      fail(`${what}: No such file or directory`);
    } else if (isFolder && tool === 'cp' && !['r', 'R', 'a'].some((letter) => options.has(letter)))
      fail(world.isGnu ? `-r not specified; omitting directory '${name}'` : `omitting directory '${name}'`);
    else if (from === to) fail(`'${name}' and '${last}' are the same file`);
    else {
      const problem = copy(call, from, to);
      if (problem !== undefined)
        fail(`${world.isGnu ? 'cannot create regular file' : "can't create"} '${isInto ? to : last}': ${problem}`);
      else if (tool === 'mv' && isFolder) files.removeDirectory(from);
      else if (tool === 'mv') files.remove(from);
      if (problem === undefined && options.has('v')) call.out(`'${name}' -> '${isInto ? to : last}'\n`);
    }
  }
  return code;
}

function copy(call: ToolCall, from: string, to: string): string | undefined {
  const { files } = call;
  const names = files.list(from);
  if (names === undefined) {
    if (!isDirectory(files, parentOf(to))) return 'No such file or directory';
    return files.write(to, files.read(from)!, false);
  }
  // Copying a directory into itself would never end.
  if (`${to}/`.startsWith(`${from}/`)) return 'cannot copy a directory into itself';
  if (!isDirectory(files, to)) {
    const problem = files.makeDirectory(to);
    if (problem !== undefined) return problem;
  }
  for (const name of names) {
    const problem = copy(call, `${from}/${name}`, `${to}/${name}`);
    if (problem !== undefined) return problem;
  }
  return undefined;
}
