import type { Process } from '../../engine/index.ts';
import { isDirectory } from '../shell/world.ts';
import type { ContainerCall } from './call.ts';
import { optionsOf } from './options.ts';
import { targetOf } from './reach.ts';
import { resolve } from './resolver.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import { refuseToRun } from '../images/unsimulated-command.ts';

const CLONE_US = 1_500_000;

/**
 * `git clone URL [FOLDER]`.
 * Differs: `git clone` fails if a person runs it. For a container's own command, it makes up two files.
 */
export function* git(call: ContainerCall): Process<number> {
  const { words, err, out, files, io } = call;
  const { options, rest } = optionsOf(words, 'bC', ['branch', 'depth', 'origin', 'config']);
  const [verb = '', url = '', given] = rest;
  if (options.has('version')) return (out('git version 2.47.1\n'), 0);
  if (verb !== 'clone') return (err(`git: Kubeglass does not support this command: ${verb}\n`), 1);
  if (io.isTyped) return refuseToRun(call, 'git clone');
  const folder =
    given ??
    url
      .replace(/\/+$/, '')
      .split('/')
      .at(-1)!
      .replace(/\.git$/, '');
  const path = call.path(folder);
  if ((files.list(path)?.length ?? 0) > 0) {
    err(`fatal: destination path '${folder}' already exists and is not an empty directory.\n`);
    return 128;
  }
  err(`Cloning into '${folder}'...\n`);
  const host = targetOf(url)?.host ?? '';
  if ((yield* resolve(io, host)) === undefined) {
    err(`fatal: unable to access '${url}/': Could not resolve host: ${host}\n`);
    return 128;
  }
  yield CLONE_US;
  io.why('internet.stood-in', { host });
  io.note(
    kubeglassNote(
      "pods can't reach the real Internet, so git assumed that this repository exists, and made up two files.",
    ),
  );
  if (!isDirectory(files, path)) files.makeDirectory(path);
  const text = `This cluster is a simulation and has no way out. Here would be ${url}\n`;
  for (const [name, body] of [
    ['README.md', text],
    ['index.html', `<p>${text.trim()}</p>\n`],
  ]) {
    const problem = files.write(`${path}/${name}`, body, false);
    if (problem !== undefined) return (err(`fatal: could not create work tree dir '${folder}': ${problem}\n`), 128);
  }
  return 0;
}
