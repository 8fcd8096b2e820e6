import { compareStrings } from '../../apimachinery/equality.ts';
import type { Machine, Process } from '../../engine/index.ts';
import type { ToolCall } from '../../userland/terminal/index.ts';
import { optionsOf } from '../../userland/tools/options.ts';
import { compareNames, patchReleases, type Release } from '../../versions/index.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { installPackage, type PackageName, packageNames, packageRelease } from '../assembly/package-releases.ts';
import { listedVersions, repositoryOf, SOURCE_LIST, updateLists } from './apt-sources.ts';
import { fail, unsupported } from './units.ts';

/** apt's exit code for every error. */
const FAILED = 100;
const DOWNLOAD_US = 600_000;

const debianVersion = ({ gitVersion }: Release): string => `${gitVersion.slice(1)}-1.1`;
const isKubernetes = (name: string): name is PackageName => packageNames.includes(name as PackageName);
const heldOn = ({ disk }: Machine): Set<string> => disk.get('held packages') as Set<string>;

/** The packages that the kubeadm guide installs and those for NFS, which every machine already has. */
const installedOn = ({ engine }: ClusterControl, machine: Machine): ReadonlyMap<string, string> =>
  new Map([
    ...packageNames.map((name) => [name, debianVersion(packageRelease(engine, machine, name))] as const),
    ['apt-transport-https', '2.6.1'],
    ['ca-certificates', '20230311'],
    ['containerd', '1.7.27'],
    ['cri-tools', `${engine.release.version}.0-1.1`],
    ['curl', '7.88.1-10'],
    ['gnupg', '2.2.40-1.1'],
    ['gpg', '2.2.40-1.1'],
    ['iptables', '1.8.9-2'],
    ['nfs-common', '1:2.6.2-4'],
    ['nfs-kernel-server', '1:2.6.2-4'],
  ]);

/** The releases in the package lists, newest first. */
const availableOn = ({ engine }: ClusterControl, machine: Machine): readonly Release[] =>
  engine.leniency.ignoresKubeadmSettings ? [engine.release] : listedVersions(machine).flatMap(patchReleases);

const matches = (version: string, wanted: string): boolean =>
  wanted.endsWith('*') ? version.startsWith(wanted.slice(0, -1)) : version === wanted;

interface Change {
  readonly name: PackageName;
  readonly from: Release;
  readonly to: Release;
}

const isDowngrade = ({ from, to }: Change): boolean => compareNames(to.gitVersion, from.gitVersion) < 0;

/**
 * `apt-get update` and `apt-get install`. Source: apt 2.6 apt-private/private-install.cc (output only).
 * Differs: machines have no general package manager. `apt-get install` changes only kubeadm, kubelet and kubectl. It
 * also accepts the other packages of the kubeadm guide and those for NFS, which are already installed.
 */
export function* aptGet(cluster: ClusterControl, machine: Machine, call: ToolCall): Process<number> {
  const { options, rest } = optionsOf(call.words, 'o');
  const [verb, ...names] = rest;
  const isQuiet = call.words.includes('-qq');
  const out = (text: string): void => void (isQuiet || call.out(text));
  if (verb === 'update') return (updateLists(machine, { out, err: (text) => call.err(text) }), 0);
  if (verb !== 'install') return unsupported(call, 'a package manager', 'You can use update and install.');
  const changes = changesFor(cluster, machine, call, names, out);
  if (typeof changes === 'number') return changes;
  const held = changes.filter(({ name }) => heldOn(machine).has(name));
  const [older, newer] = [changes.filter(isDowngrade), changes.filter((one) => !isDowngrade(one))];
  const list = (title: string, some: readonly Change[]): string =>
    some.length > 0 ? `The following ${title}:\n  ${some.map(({ name }) => name).join(' ')}\n` : '';
  out(list('held packages will be changed', held) + list('packages will be upgraded', newer));
  out(list('packages will be DOWNGRADED', older));
  const downgraded = older.length > 0 ? `${older.length} downgraded, ` : '';
  out(`${newer.length} upgraded, 0 newly installed, ${downgraded}0 to remove and 0 not upgraded.\n`);
  if (['s', 'simulate', 'dry-run'].some((name) => options.has(name))) return 0;
  const isYes = isQuiet || ['y', 'yes', 'assume-yes'].some((name) => options.has(name));
  if (isYes && older.length > 0 && !options.has('allow-downgrades'))
    return fail(call, 'E: Packages were downgraded and -y was used without --allow-downgrades.', FAILED);
  if (isYes && held.length > 0 && !options.has('allow-change-held-packages'))
    return fail(call, 'E: Held packages were changed and -y was used without --allow-change-held-packages.', FAILED);
  if (!isYes && held.length + older.length > 0) {
    call.out('Do you want to continue? [Y/n] ');
    if (!/^(y|yes|)$/i.test((yield* call.input.line())?.trim() ?? 'n')) return (call.out('Abort.\n'), 1);
  }
  for (const { name, from, to } of changes) {
    yield DOWNLOAD_US;
    out(`Unpacking ${name} (${debianVersion(to)}) over (${debianVersion(from)}) ...\n`);
    installPackage(machine, name, to);
    heldOn(machine).delete(name);
  }
  for (const { name, to } of changes) out(`Setting up ${name} (${debianVersion(to)}) ...\n`);
  return 0;
}

/** Resolves arguments such as `kubeadm=1.37.2-*`. Returns the exit code if one can't be installed. */
function changesFor(
  cluster: ClusterControl,
  machine: Machine,
  call: ToolCall,
  words: readonly string[],
  out: (text: string) => void,
): readonly Change[] | number {
  const installed = installedOn(cluster, machine);
  const changes = new Map<string, Change>();
  for (const [name, wanted] of words.map((word) => word.split('=') as [string, string?])) {
    const own = installed.get(name);
    if (own === undefined)
      return unsupported(
        call,
        `installing ${name}`,
        `These packages are already installed: ${[...installed.keys()].join(', ')}.`,
      );
    if (isKubernetes(name)) {
      const from = packageRelease(cluster.engine, machine, name);
      const known = [from, ...availableOn(cluster, machine)].sort((a, b) => compareNames(b.gitVersion, a.gitVersion));
      const to = known.find((release) => matches(debianVersion(release), wanted ?? '*'));
      if (!to) return fail(call, `E: Version '${wanted}' for '${name}' was not found\n${hintFor(cluster)}`, FAILED);
      if (to.gitVersion !== from.gitVersion) changes.set(name, { name, from, to });
    } else if (!matches(own, wanted ?? '*'))
      return unsupported(call, `${name} ${wanted}`, `The only version is ${own}.`);
    if (!changes.has(name)) out(`${name} is already the newest version (${own}).\n`);
  }
  return [...changes.values()].sort((a, b) => compareStrings(a.name, b.name));
}

const hintFor = ({ engine }: ClusterControl): string =>
  engine.leniency.ignoresKubeadmSettings
    ? "Kubeglass note: a session from an earlier version of Kubeglass can't be upgraded. Start a new cluster."
    : `Kubeglass note: apt-cache madison kubeadm lists the versions. For another minor version, change ${SOURCE_LIST} and run apt-get update.`;

/** `apt-cache madison PACKAGE…`, which prints nothing for a package that isn't in the lists. */
export function aptCache(cluster: ClusterControl, machine: Machine, call: ToolCall): number {
  const [verb, ...names] = optionsOf(call.words).rest;
  if (verb !== 'madison') return unsupported(call, 'this command', 'You can use apt-cache madison kubeadm.');
  for (const name of names.filter(isKubernetes))
    for (const release of availableOn(cluster, machine))
      call.out(`   ${name} | ${debianVersion(release)} | ${repositoryOf(release.version)}  Packages\n`);
  return 0;
}

/** `apt-mark hold`, `unhold` and `showhold`. */
export function aptMark(cluster: ClusterControl, machine: Machine, call: ToolCall): number {
  const [verb, ...names] = optionsOf(call.words).rest;
  const held = heldOn(machine);
  if (verb === 'showhold') return ([...held].sort(compareStrings).forEach((name) => call.out(`${name}\n`)), 0);
  if (verb !== 'hold' && verb !== 'unhold')
    return unsupported(call, 'this command', 'You can use hold, unhold and showhold.');
  if (names.length === 0) return fail(call, 'E: No packages found', FAILED);
  for (const name of names) {
    if (!installedOn(cluster, machine).has(name)) return fail(call, `E: Unable to locate package ${name}`, FAILED);
    if (verb === 'hold') call.out(`${name} ${held.has(name) ? 'was already ' : ''}set on hold.\n`);
    else call.out(held.has(name) ? `Canceled hold on ${name}.\n` : `${name} was already not on hold.\n`);
    held[verb === 'hold' ? 'add' : 'delete'](name);
  }
  return 0;
}
