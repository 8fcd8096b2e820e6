import type { Process } from '../../engine/index.ts';
import { parentOf } from '../shell/world.ts';
import type { ContainerCall, ContainerTool } from './call.ts';
import { programsIn } from './packages.ts';
import { BINARY, type System, systemOf } from './systems.ts';
import { resolve } from './resolver.ts';
import { refuseToRun } from '../images/unsimulated-command.ts';

const SECOND_US = 1_000_000;
const LISTS = '/var/lib/apt/lists';

/** Installs the packages' programs in /usr/bin. Returns an error message if that fails. */
function install({ files }: ContainerCall, system: System, names: readonly string[]): string | undefined {
  for (const program of names.flatMap((name) => programsIn(system, name) ?? [])) {
    const path = `/usr/bin/${program}`;
    files.makeDirectory(parentOf(path));
    const problem = files.write(path, BINARY, false);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

const isRoot = ({ io }: ContainerCall): boolean => io.identity().uid === 0;

/** Other commands do nothing. That's right only for those that clean or upgrade, because no package is out of date. */
const skip = (call: ContainerCall, verb = ''): number =>
  call.io.isTyped && !/clean|cache|autoremove|upgrade|update/.test(verb)
    ? refuseToRun(call, `${call.words[0]} ${verb}`.trim())
    : 0;

/** Whether the package server is reachable. */
function* reaches({ io }: ContainerCall, host: string): Process<'yes' | 'unresolved' | 'unreachable'> {
  const ip = yield* resolve(io, host);
  if (ip === undefined) return 'unresolved';
  const answer = yield* io.request(ip, 80, 'HTTP', '/', 30 * SECOND_US, false, { host, agent: 'Debian APT-HTTP/1.3' });
  return answer.outcome === 'open' ? 'yes' : 'unreachable';
}

const mirrorOf = (image: string): readonly [host: string, path: string, suite: string] =>
  /(^|\/)ubuntu(:|@|$)/.test(image) ? ['ubuntu.com', 'ubuntu', 'noble'] : ['debian.org', 'debian', 'bookworm'];

/**
 * `apt-get update && apt-get install -y curl`. Source: apt 2.6 apt-private (output only). Differs: packages come from
 * their projects' sites instead of mirrors, and use no disk space.
 */
const aptGet: ContainerTool = function* (call) {
  const { words, err } = call;
  const [verb, ...names] = words.slice(1).filter((word) => !word.startsWith('-'));
  if (!isRoot(call)) {
    const lock = verb === 'update' ? '/var/lib/apt/lists/lock' : '/var/lib/dpkg/lock-frontend';
    err(`E: Could not open lock file ${lock} - open (13: Permission denied)\n`);
    err(
      verb === 'update'
        ? 'E: Unable to lock directory /var/lib/apt/lists/\n'
        : `E: Unable to acquire the dpkg frontend lock (${lock}), are you root?\n`,
    );
    return 100;
  }
  if (verb === 'update') return yield* update(call);
  if (verb === 'install') return yield* add(call, names);
  if (/^(clean|autoremove|autoclean|upgrade|dist-upgrade|remove|purge)$/.test(verb ?? '')) return skip(call, verb);
  err(verb === undefined ? 'apt 2.6.1 (amd64)\nUsage: apt-get [options] command\n' : `E: Invalid operation ${verb}\n`);
  return verb === undefined ? 0 : 100;
};

function* update(call: ContainerCall): Process<number> {
  const { out, err, files, io } = call;
  const [host, path, suite] = mirrorOf(io.spec.image);
  const place = `http://${host}/${path} ${suite} InRelease`;
  const reached = yield* reaches(call, host);
  if (reached !== 'yes') {
    const why = reached === 'unresolved' ? `Temporary failure resolving '${host}'` : `Could not connect to ${host}:80`;
    out(`Ign:1 ${place}\nErr:1 ${place}\n  ${why}\nReading package lists...\n`);
    err(
      `W: Failed to fetch http://${host}/${path}/dists/${suite}/InRelease  ${why}\nW: Some index files failed to download. They have been ignored, or old ones used instead.\n`,
    );
    return 0;
  }
  yield 2 * SECOND_US;
  files.makeDirectory(LISTS);
  const problem = files.write(`${LISTS}/${host}_${path}_dists_${suite}_InRelease`, 'Origin: simulated\n', false);
  if (problem !== undefined)
    return (err(`E: List directory ${LISTS}/partial is missing. - Acquire (30: ${problem})\n`), 100);
  out(
    `Get:1 ${place} [151 kB]\nGet:2 http://${host}/${path} ${suite}/main amd64 Packages [8793 kB]\nFetched 8944 kB in 2s (4472 kB/s)\nReading package lists...\n`,
  );
  return 0;
}

function* add(call: ContainerCall, names: readonly string[]): Process<number> {
  const { words, out, err, files, io, input } = call;
  out('Reading package lists...\nBuilding dependency tree...\nReading state information...\n');
  const isKnown = (files.list(LISTS) ?? []).length > 0;
  const missing = names.filter((name) => !isKnown || !programsIn('debian', name));
  for (const name of missing) err(`E: Unable to locate package ${name}\n`);
  if (missing.length > 0) return 100;
  out(
    `The following NEW packages will be installed:\n  ${names.join(' ')}\n0 upgraded, ${names.length} newly installed, 0 to remove and 0 not upgraded.\n`,
  );
  if (!words.some((word) => /^(-\w*[yq]\w*|--yes|--assume-yes)$/.test(word))) {
    out('Do you want to continue? [Y/n] ');
    const answer = (yield* input.line())?.trim();
    if (answer === undefined || !/^(y|yes|)$/i.test(answer)) return (out('Abort.\n'), 1);
  }
  const [host, path, suite] = mirrorOf(io.spec.image);
  if ((yield* reaches(call, host)) !== 'yes') {
    err(
      `E: Failed to fetch http://${host}/${path}/pool/main/${names[0]}  Temporary failure resolving '${host}'\nE: Unable to fetch some archives, maybe run apt-get update or try with --fix-missing?\n`,
    );
    return 100;
  }
  yield 3 * SECOND_US;
  names.forEach((name, i) => out(`Get:${i + 1} http://${host}/${path} ${suite}/main amd64 ${name} amd64\n`));
  const problem = install(call, 'debian', names);
  if (problem !== undefined) return (err(`E: Write error - write (30: ${problem})\n`), 100);
  for (const name of names) out(`Selecting previously unselected package ${name}.\nSetting up ${name} ...\n`);
  return 0;
}

/** `apk add --no-cache curl`. Source: apk-tools 2.14 (output only). */
const apk: ContainerTool = function* (call) {
  const { words, out, err, io } = call;
  const [verb, ...names] = words.slice(1).filter((word) => !word.startsWith('-'));
  const version = /:(3\.\d+)/.exec(io.spec.image)?.[1] ?? '3.22';
  const index = `https://alpinelinux.org/alpine/v${version}/main`;
  if (verb !== 'add' && verb !== 'update') return verb === undefined ? 1 : skip(call, verb);
  if (!isRoot(call)) {
    err('ERROR: Unable to lock database: Permission denied\nERROR: Failed to open apk database: Permission denied\n');
    return 99;
  }
  out(`fetch ${index}/x86_64/APKINDEX.tar.gz\n`);
  if ((yield* reaches(call, 'alpinelinux.org')) !== 'yes') {
    err(`WARNING: fetching ${index}: temporary error (try again later)\n`);
    if (verb === 'update') return (err('4 unavailable, 0 stale; 14 distinct packages available\n'), 4);
    err(
      `ERROR: unable to select packages:\n${names.map((name) => `  ${name} (no such package):\n    required by: world[${name}]\n`).join('')}`,
    );
    return names.length;
  }
  yield SECOND_US;
  if (verb === 'update') return (out('OK: 25397 distinct packages available\n'), 0);
  const missing = names.filter((name) => !programsIn('alpine', name));
  if (missing.length > 0) {
    err(
      `ERROR: unable to select packages:\n${missing.map((name) => `  ${name} (no such package):\n    required by: world[${name}]\n`).join('')}`,
    );
    return missing.length;
  }
  const problem = install(call, 'alpine', names);
  if (problem !== undefined) return (err(`ERROR: Unable to lock database: ${problem}\n`), 99);
  names.forEach((name, i) => out(`(${i + 1}/${names.length}) Installing ${name}\n`));
  out(`Executing busybox-1.37.0-r18.trigger\nOK: 13 MiB in ${16 + names.length} packages\n`);
  return 0;
};

/** `yum install -y bind-utils`, also as `dnf` and `microdnf`. */
const yum: ContainerTool = function* (call) {
  const { words, out, err } = call;
  const [verb, ...names] = words.slice(1).filter((word) => !word.startsWith('-'));
  if (verb !== 'install') return skip(call, verb);
  if (!isRoot(call))
    return (
      err('Error: This command has to be run with superuser privileges (under the root user on most systems).\n'),
      1
    );
  if ((yield* reaches(call, 'centos.org')) !== 'yes') {
    err(
      "Error: Failed to download metadata for repo 'baseos': Cannot prepare internal mirrorlist: Curl error (6): Couldn't resolve host name\n",
    );
    return 1;
  }
  yield 4 * SECOND_US;
  const missing = names.filter((name) => !programsIn('redhat', name));
  if (missing.length > 0) {
    for (const name of missing) out(`No match for argument: ${name}\n`);
    return (err(`Error: Unable to find a match: ${missing.join(' ')}\n`), 1);
  }
  const problem = install(call, 'redhat', names);
  if (problem !== undefined) return (err(`Error: ${problem}\n`), 1);
  out(`Installed:\n${names.map((name) => `  ${name}\n`).join('')}\nComplete!\n`);
  return 0;
};

/** Returns the package manager with this name, if the image has it. */
export function managerOf(name: string, image: string): ContainerTool | undefined {
  const system = systemOf(image);
  if (system === 'debian' && /^apt(-get)?$/.test(name)) return aptGet;
  if (system === 'alpine' && name === 'apk') return apk;
  return system === 'redhat' && /^(yum|dnf|microdnf)$/.test(name) ? yum : undefined;
}
