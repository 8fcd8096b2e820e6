import type { Machine } from '../../engine/index.ts';
import { machineFiles } from '../../linux/index.ts';
import type { ToolCall } from '../../userland/terminal/index.ts';
import { type KubernetesVersion, kubernetesVersions } from '../../versions/index.ts';
import { packageLists, setPackageLists } from '../assembly/package-releases.ts';

export const SOURCE_LIST = '/etc/apt/sources.list.d/kubernetes.list';

export const repositoryOf = (version: string): string => `https://pkgs.k8s.io/core:/stable:/v${version}/deb`;

/** Sets a machine up as the guide "Installing kubeadm" does. Each minor version has a repository of its own. */
export function addPackageSource(machine: Machine, version: KubernetesVersion): void {
  const files = machineFiles(machine);
  const line = `deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] ${repositoryOf(version)}/ /\n`;
  if (!files.has(SOURCE_LIST.slice(1))) files.set(SOURCE_LIST.slice(1), line);
  setPackageLists(machine, [version]);
}

/** The minor versions whose package lists the last `apt-get update` read, newest first. */
export const listedVersions = (machine: Machine): readonly KubernetesVersion[] => packageLists(machine)!;

function sourcesOf(machine: Machine): readonly string[] {
  const files = machineFiles(machine);
  const paths = [...files.keys()].filter((path) => /^etc\/apt\/sources\.list(\.d\/[^/]+\.list)?$/.test(path));
  const lines = paths.flatMap((path) => files.get(path)!.split('\n'));
  return [...new Set(lines.flatMap((line) => /^\s*deb\s+(?:\[[^\]]*\]\s*)?(\S+?)\/*(\s|$)/.exec(line)?.[1] ?? []))];
}

/**
 * `apt-get update`. Differs: only the Kubernetes repositories at pkgs.k8s.io have package lists, and their signatures
 * aren't checked.
 */
export function updateLists(machine: Machine, { out, err }: Pick<ToolCall, 'out' | 'err'>): void {
  const sources = sourcesOf(machine);
  const found = kubernetesVersions.filter((version) => sources.includes(repositoryOf(version))).reverse();
  for (const [at, version] of found.entries())
    out(`${listedVersions(machine).includes(version) ? 'Hit' : 'Get'}:${at + 1} ${repositoryOf(version)}  InRelease\n`);
  out('Reading package lists... Done\n');
  for (const source of sources.filter((one) => !found.map(repositoryOf).includes(one)))
    err(
      `Kubeglass note: the repository ${source} isn't simulated. Use ${repositoryOf('X.Y')}/, with a version from ${kubernetesVersions[0]} to ${kubernetesVersions.at(-1)}.\n`,
    );
  setPackageLists(machine, found);
}
