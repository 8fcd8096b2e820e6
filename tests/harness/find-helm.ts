import { spawnSync } from 'node:child_process';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

/** Helm 3.17 is built with the client libraries of Kubernetes v1.32. */
const DEFAULT_VERSION = '3.17';
const INSTALL_TIMEOUT_MS = 300_000;

const runs = (program: string, env: NodeJS.ProcessEnv, version = ''): boolean => {
  const { status, stdout } = spawnSync(program, ['version', '--short'], { env, encoding: 'utf8' });
  return status === 0 && stdout.includes(version);
};

/**
 * Finds Helm on the PATH. If it isn't there, installs it from conda-forge into the user's cache folder with micromamba.
 * `wanted` is a minor version that it must have. Returns the program to run, or a message that says why there is none.
 */
export function findHelm(env = process.env, wanted?: string): { helm?: string; problem?: string } {
  if (runs('helm', env, wanted && `v${wanted}.`)) return { helm: 'helm' };
  const onPath = (env.PATH ?? '').split(delimiter).map((folder) => join(folder, 'helm'));
  const shadowed = wanted && onPath.find((program) => runs(program, env, `v${wanted}.`));
  if (shadowed) return { helm: shadowed };
  const version = wanted ?? DEFAULT_VERSION;
  const prefix = join(env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'kubeglass', `conda-helm-${version}`);
  const helm = join(prefix, 'bin', 'helm');
  if (runs(helm, env)) return { helm };
  const { error, stderr } = spawnSync(
    'micromamba',
    ['create', '-y', '-q', '-p', prefix, '--override-channels', '-c', 'conda-forge', `kubernetes-helm=${version}`],
    { env, encoding: 'utf8', timeout: INSTALL_TIMEOUT_MS },
  );
  if (runs(helm, env)) return { helm };
  const cause = error?.message ?? stderr.trim();
  return { problem: `helm isn't on the PATH, and micromamba couldn't install it (${cause}). Install either one.` };
}
