import type { FileAttributes } from '../../contracts/programs.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import { baseName, exists, isDirectory } from '../shell/world.ts';
import { accountsIn, idOf } from './accounts.ts';
import type { ContainerCall, ToolCall } from './call.ts';
import { changedMode } from './file-mode.ts';
import { optionsOf } from './options.ts';

type Change = (path: string) => Partial<FileAttributes>;

/** Whether a word that looks like an option is a mode, as in `chmod -x FILE`. */
export const isModeWord = (word: string): boolean => /^-[rwxXst]+$/.test(word);

/** `chmod [-R] MODE FILE…`. */
export function chmod(call: ToolCall): number {
  const { files, world } = call;
  const { options, rest } = optionsOf(call.words.map((word) => (isModeWord(word) ? `a${word}` : word)));
  const [how = '', ...names] = rest;
  if (names.length === 0) return fail(call, 'missing operand');
  if (changedMode(0, how, false) === undefined) return fail(call, `invalid mode${world.isGnu ? ':' : ''} '${how}'`);
  const change: Change = (path) => ({ mode: changedMode(files.ownerOf(path).mode, how, isDirectory(files, path)) });
  const code = changeAll(call, names, options, change, 'permissions');
  if (!files.denial && world.user !== 'root' && (changedMode(0o666, how, false)! & 0o600) !== 0o600)
    call.err(`${kubeglassNote('file modes are enforced only in containers.')}\n`);
  return code;
}

/** `chown [-R] USER[:GROUP] FILE…` and `chgrp [-R] GROUP FILE…`. */
export function chown(call: ToolCall): number {
  const { words, world } = call;
  const { options, rest } = optionsOf(words);
  const [owner = '', ...names] = rest;
  if (names.length === 0) return fail(call, 'missing operand');
  const [user, group] = baseName(words[0]) === 'chgrp' ? ['', owner] : owner.split(/[:.]/);
  const uid = user === '' ? undefined : idOf(world, 'passwd', user);
  const primary = accountsIn(world, 'passwd').find(([name]) => name === user)?.[3] ?? '';
  const gid = group === undefined ? undefined : idOf(world, 'group', group || primary);
  const unknown = user !== '' && uid === undefined ? 'user' : group && gid === undefined ? 'group' : undefined;
  if (unknown) return unknownAccount(call, unknown, owner);
  const change = { ...(uid !== undefined && { uid }), ...(gid !== undefined && { gid }) };
  return changeAll(call, names, options, () => change, user === '' ? 'group' : 'ownership');
}

function unknownAccount(call: ToolCall, kind: string, owner: string): number {
  const { world } = call;
  if (world.knowsAccounts?.() !== false)
    return fail(call, world.isGnu ? `invalid ${kind}: '${owner}'` : `unknown ${kind} ${owner}`);
  call.err(`${kubeglassNote(`the users of this image aren't known, so ${call.words[0]} ${owner} has no effect.`)}\n`);
  return (call as Partial<ContainerCall>).io?.isTyped ? 1 : 0;
}

function fail({ words, err, world }: ToolCall, text: string): number {
  if (world.leniency?.ignoresPermissions) return 0;
  err(`${baseName(words[0])}: ${text}\n`);
  return 1;
}

function changeAll(
  call: ToolCall,
  names: readonly string[],
  options: ReadonlyMap<string, string>,
  change: Change,
  what: string,
): number {
  const { words, err, files, world } = call;
  let code = 0;
  let isIgnored = false;
  const report = (name: string, verb: string, problem: string): void => {
    if (!options.has('f')) err(`${words[0]}: ${world.isGnu ? `${verb} '${name}'` : name}: ${problem}\n`);
    code = 1;
  };
  const visit = (name: string): void => {
    const path = call.path(name);
    if (!exists(files, path)) return report(name, 'cannot access', 'No such file or directory');
    const wanted = change(path);
    const problem = files.change(path, wanted);
    const { uid, gid, mode } = files.ownerOf(path);
    if (problem !== undefined) report(name, `changing ${what} of`, problem);
    else isIgnored ||= (wanted.uid ?? uid) !== uid || (wanted.gid ?? gid) !== gid || (wanted.mode ?? mode) !== mode;
    for (const entry of (options.has('R') && files.list(path)) || [])
      if (files.linkOf?.(`${path}/${entry}`) === undefined) visit(`${name.replace(/\/$/, '')}/${entry}`);
  };
  for (const name of names) visit(name);
  if (isIgnored) err(`${kubeglassNote("owners and modes aren't simulated here, so nothing changed.")}\n`);
  return code;
}
