import { kubeglassNote } from '../../contracts/support.ts';
import { baseName, exists, isDirectory, parentOf } from '../shell/world.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';

/** `ln [-sfn] TARGET… NAME`. Differs: only containers have symbolic links. Any other link is a copy. */
export function ln(call: ToolCall): number {
  const { words, err, files } = call;
  const { options, rest } = optionsOf(words);
  if (rest.length === 0) return (err('ln: missing file operand\n'), 1);
  const [targets, name] = rest.length === 1 ? [rest, '.'] : [rest.slice(0, -1), rest.at(-1)!];
  const path = call.path(name);
  const isInto = !options.has('T') && isDirectory(files, path) && !(options.has('n') && files.linkOf?.(path));
  let code = 0;
  for (const target of targets) {
    const problem = link(call, target, isInto ? call.path(`${name}/${baseName(target)}`) : path, options);
    if (problem === undefined) continue;
    err(`ln: ${name}: ${problem}\n`);
    code = 1;
  }
  return code;
}

function link(call: ToolCall, target: string, path: string, options: ReadonlyMap<string, string>): string | undefined {
  const { files, world, err } = call;
  const isSymbolic = options.has('s');
  const isThere = exists(files, path) || files.linkOf?.(path) !== undefined;
  if (isThere && !options.has('f')) return 'File exists';
  if (!isDirectory(files, parentOf(path))) return 'No such file or directory';
  if (isSymbolic && files.link && !world.leniency?.ignoresPermissions && !target.startsWith('/dev/')) {
    const problem = isThere && !files.remove(path) ? 'File exists' : files.link(path, target);
    if (problem !== 'Operation not supported') return problem;
  }
  const text = files.read(call.path(target));
  if (text === undefined && !isSymbolic) return 'No such file or directory';
  const result = text === undefined ? 'nothing was created' : 'ln made a copy';
  err(`${kubeglassNote(`${isSymbolic ? 'symbolic' : 'hard'} links aren't simulated here, so ${result}.`)}\n`);
  return text === undefined ? undefined : files.write(path, text, false);
}
