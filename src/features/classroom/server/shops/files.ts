import type { Cluster } from '../../../../simulation/cluster/cluster.ts';
import { HOME, storedText } from '../../../../simulation/cluster/api.ts';

/** Every cluster brings its own. */
const GIVEN = /^(\.kube|examples)\//;

/** The files in a student's home directory that another cluster lacks or has differently, for `write-files`. */
export function filesToCopy(student: string, from: Cluster, to: Cluster): { path: string; text: string }[] {
  const there = to.terminals.of(student).home;
  return from.terminals
    .of(student)
    .home.all()
    .filter(({ path, text }) => path.startsWith(`${HOME}/`) && there.read(path) !== text)
    .map(({ path, text }) => ({ path: path.slice(HOME.length + 1), text: storedText(text) }))
    .filter(({ path }) => !GIVEN.test(path));
}
