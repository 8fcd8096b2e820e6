import type { Process } from '../../engine/index.ts';
import { isDirectory } from '../shell/world.ts';
import type { ContainerCall } from './call.ts';

/** The namespace options that `nsenter -h` lists. */
const namespaces = /^(-[munipCUTra]+|--(mount|uts|ipc|net|pid|cgroup|user|time|root|wd|all))(=.*)?$/;

/**
 * `nsenter -t 1 -m -u -n -- hostname` runs a command in another process's namespaces. Targeting the machine's PID 1
 * enters the host, which a privileged pod with `hostPID` may do. Differs: only the mount namespace has an effect.
 */
export function* nsenter(call: ContainerCall): Process<number> {
  const { words, err, files } = call;
  let target = '';
  let takesFiles = false;
  let at = 1;
  for (; (words[at] ?? '').startsWith('-') && words[at] !== '--'; at++) {
    const [, attached] = /^(?:-t|--target=?)(.*)$/.exec(words[at]) ?? [];
    if (attached !== undefined) target = attached || (words[++at] ?? '');
    else if (!namespaces.test(words[at])) return (err(`nsenter: unrecognized option: ${words[at]}\n`), 1);
    else takesFiles ||= /^(-[^-]*[ma]|--(mount|all))/.test(words[at]);
  }
  if (words[at] === '--') at++;
  const command = words.length > at ? words.slice(at) : ['sh'];
  if (!/^\d+$/.test(target)) return (err('nsenter: no target PID specified\n'), 1);
  const root = `/proc/${target}/root`;
  if (!takesFiles || (isDirectory(files, root) && files.read(`${root}/etc/hostname`) === undefined))
    return yield* call.call(command);
  if (!isDirectory(files, root)) return (err(`nsenter: can't open '/proc/${target}/ns/mnt': Permission denied\n`), 1);
  return yield* call.call(['chroot', root, ...command]);
}
