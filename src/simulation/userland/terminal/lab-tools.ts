import { notSimulatedNote } from '../../contracts/support.ts';
import type { Tool } from '../tools/call.ts';
import { optionsOf } from '../tools/options.ts';

/** Differs: on the terminal's machine, every file is writable, so `sudo` changes only the user's name. */
export const sudo: Tool = function* (call) {
  const { options, rest } = optionsOf(call.words, 'ugp', ['user', 'group', 'prompt'], true);
  if (rest.length === 0 && options.last('v', 'k', 'K')) return 0;
  if (rest.length === 0 || (/^(su( -)?( root)?|(ba)?sh)$/.test(rest.join(' ')) && call.input.isTerminal))
    return (call.err(`${notSimulatedNote('A root shell', 'you stay in this one, which can write every file')}\n`), 0);
  const user = options.all('u', 'user').at(-1)?.[1] ?? 'root';
  if (rest[0] === 'whoami') return yield* call.call(['id', '-un', user]);
  if (rest[0] === 'id' && optionsOf(rest).rest.length === 0) return yield* call.call([...rest, user]);
  return yield* call.call(rest[0].includes('=') ? ['env', ...rest] : rest);
};

/** The standalone Kustomize, which is the one in kubectl. */
export const kustomize: Tool = function* (call) {
  const [, command = 'help', ...args] = call.words;
  if (command === 'build') return yield* call.call(['kubectl', 'kustomize', ...args]);
  if (command === 'version') {
    const out = (text: string): void => call.out(/^Kustomize Version: (.*\n)/m.exec(text)?.[1] ?? '');
    return yield* call.call(['kubectl', 'version', '--client'], { out });
  }
  if (/^(help|-h|--help)$/.test(command))
    return (call.out('Usage:\n  kustomize build [DIR] [-o FILE]\n  kustomize version\n'), 0);
  call.err(
    `${notSimulatedNote(`kustomize ${command}`, 'edit the file with `vi kustomization.yaml`, and run `kustomize build`')}\n`,
  );
  return 1;
};
