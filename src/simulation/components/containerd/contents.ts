import type { ContainerContents } from '../../../protocol/insides/files.ts';
import { excerptOf, listFiles } from '../../linux/index.ts';
import type { ContainerRecord } from './store.ts';

const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
const MAX_VARIABLES = 64;

/** The variables and mounted files of a running container outside kube-system. Undefined if it has none. */
export function contentsOf({ status, sandbox }: ContainerRecord): ContainerContents | undefined {
  if (status.state !== 'CONTAINER_RUNNING' || sandbox.status.podNamespace === 'kube-system') return undefined;
  const { ownVariables = 0 } = status;
  const env = status.env
    .slice(0, ownVariables < MAX_VARIABLES ? ownVariables : MAX_VARIABLES)
    .map(({ name, value }) => excerptOf(name, value));
  const mounts = (status.mounts ?? [])
    .filter(({ containerPath }) => containerPath !== TOKEN_PATH)
    .map(({ containerPath, readOnly, files }) => ({ path: containerPath, readOnly, ...listFiles(files) }));
  return env.length + mounts.length === 0 ? undefined : { env, mounts };
}
