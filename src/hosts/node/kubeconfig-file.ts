import { closeSync, statSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, dirname } from 'node:path';
import { readYaml } from '../../yaml/index.ts';
import { openPrivate } from './data/private-file.ts';

const reasons: Readonly<Record<string, (path: string) => string>> = {
  ENOENT: (path) => `there is no folder ${dirname(path)}`,
  ENOTDIR: (path) => `${dirname(path)} is not a folder`,
  EISDIR: () => 'is a folder; specify a file in it',
  EACCES: () => 'is not writable by you; choose another file',
  EPERM: () => 'is not writable by you; choose another file',
  EROFS: () => 'is on a read-only file system; choose another file',
};

/** Writes a kubeconfig, but never overwrites a file that has other clusters. Throws an Error that says what to do. */
export function writeKubeconfig(path: string, text: string): void {
  const others = otherClusters(path);
  if (others.length > 0)
    throw new Error(
      `--kubeconfig ${path}: contains other clusters, which would be lost: ${others.join(', ')}. Choose a new file; kubectl sees both if you set KUBECONFIG to ${path}${delimiter}NEW`,
    );
  try {
    const descriptor = openPrivate(path, 'w');
    writeFileSync(descriptor, text);
    closeSync(descriptor);
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    throw new Error(`--kubeconfig ${path}: ${reasons[code]?.(path) ?? message}`, { cause: error });
  }
}

/** The names of clusters other than Kubeglass in an existing kubeconfig. */
function otherClusters(path: string): readonly string[] {
  try {
    if (!statSync(path).isFile()) return [];
    const { clusters } = readYaml(readFileSync(path, 'utf8')) as { clusters: readonly { name: string }[] };
    return clusters.map(({ name }) => name).filter((name) => name !== 'kubeglass');
  } catch {
    return [];
  }
}
