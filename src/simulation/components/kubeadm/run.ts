import type { Process } from '../../engine/index.ts';
import { KubeadmError, type KubeadmContext, VERSION } from './context.ts';
import { certs } from './certs.ts';
import { images, pullImages } from './images.ts';
import { init } from './init.ts';
import { join } from './join.ts';
import { reset } from './reset.ts';
import { token } from './token.ts';
import { upgrade } from './upgrade.ts';

type Command = (context: KubeadmContext, argv: readonly string[]) => Process<void>;

function* config(context: KubeadmContext, [what, verb]: readonly string[]): Process<void> {
  if (what !== 'images' || (verb !== 'list' && verb !== 'pull'))
    throw new KubeadmError(`invalid subcommand: "${[what, verb].filter(Boolean).join(' ')}"`);
  if (verb === 'list') return context.out(images.map((image) => `${image}\n`).join(''));
  yield* pullImages(context, (image) => context.out(`[config/images] Pulled ${image}\n`));
}

function* version({ out }: KubeadmContext, argv: readonly string[]): Process<void> {
  out(
    argv.join(' ').includes('short')
      ? `${VERSION}\n`
      : `kubeadm version: &version.Info{Major:"1", Minor:"32", GitVersion:"${VERSION}", GitTreeState:"clean", Compiler:"gc", Platform:"linux/amd64"}\n`,
  );
}

const commands: Readonly<Record<string, Command>> = { init, join, token, certs, upgrade, reset, config, version };

const usage = `kubeadm makes a cluster out of machines.

On the first machine:   kubeadm init --pod-network-cidr=10.244.0.0/16
On each other machine:  kubeadm join, with what init has printed

Available commands: ${Object.keys(commands).join(', ')}
`;

/** Runs kubeadm on its machine and returns the exit code. */
export function* runKubeadm(context: KubeadmContext, argv: readonly string[]): Process<number> {
  const [name = '', ...rest] = argv;
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (!command && (name === '' || name === 'help' || /^--?h/.test(name))) return (context.out(usage), 0);
  try {
    if (!command) throw new KubeadmError(`unknown command "${name}" for "kubeadm"`);
    yield* command(context, rest);
    return 0;
  } catch (error) {
    if (!(error instanceof KubeadmError)) throw error;
    context.err(`${error.message}\nTo see the stack trace of this error execute with --v=5 or higher\n`);
    return 1;
  }
}
