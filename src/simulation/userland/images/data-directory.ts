import type { ProgramIo } from '../../contracts/programs.ts';

/** Returns why the container's user can't write to a directory in a volume, or undefined if it can. */
export function volumeDenial({ files, spec }: ProgramIo, directory: string): string | undefined {
  if (spec.leniency?.ignoresPermissions || !files.isVolume(directory)) return undefined;
  let existing = directory;
  while (files.list(existing) === undefined && existing !== '') existing = existing.slice(0, existing.lastIndexOf('/'));
  return files.denial(existing, 'w');
}

/** Whether the container runs as root, but without a capability. */
export function rootLacks(io: ProgramIo, capability: string): boolean {
  const { uid, capabilities } = io.identity();
  return uid === 0 && !capabilities.has(capability);
}

/**
 * Returns the error that a database's entrypoint script fails with, or undefined. As root, the script gives the data
 * directory to `user` and switches to that user. Any other user must be able to write there already.
 */
export function databaseRefusal(io: ProgramIo, user: string, directory: string): string | undefined {
  const ownership = `chown: changing ownership of '${directory}'`;
  if (rootLacks(io, 'CHOWN') && io.files.isVolume(directory)) return `${ownership}: Operation not permitted\n`;
  if (rootLacks(io, 'SETUID') || rootLacks(io, 'SETGID'))
    return `error: failed switching to "${user}": operation not permitted\n`;
  const problem = volumeDenial(io, directory);
  if (problem === undefined) return undefined;
  if (io.identity().uid === 0) return `${ownership}: ${problem}\n`;
  if (io.files.list(directory) === undefined && !io.files.mounted().some((one) => one.mountPoint === directory))
    return `mkdir: cannot create directory '${directory}': ${problem}\n`;
  return `${writeError(user, directory, problem)}\n`;
}

function writeError(user: string, directory: string, problem: string): string {
  const isDenied = problem === 'Permission denied';
  if (user === 'postgres')
    return `initdb: error: could not change permissions of directory "${directory}": ${isDenied ? 'Operation not permitted' : problem}`;
  if (user === 'mysql')
    return `mysqld: Can't create/write to file '${directory}/is_writable' (OS errno ${isDenied ? 13 : 30} - ${problem})`;
  return `IllegalOperation: Attempted to create a lock file on a read-only directory: ${directory}`;
}
