import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';

const LOCK = /^server-([1-9]\d*)@(.*)\.lock$/;

/**
 * Claims a directory for this process, and returns a function that releases it. Throws if another server has it.
 *
 * Node.js has no file locks, and a lock that expires would delay a restart after `kill -9`. So each server creates a
 * file of its own and then looks for the files of others. Of two that start together, at least one sees the other.
 */
export function lockDirectory(directory: string): () => void {
  const host = encodeURIComponent(hostname());
  const own = `server-${process.pid}@${host}.lock`;
  const release = (): void => rmSync(join(directory, own), { force: true });
  try {
    writeFileSync(join(directory, own), startTimeOf(process.pid));
    for (const name of readdirSync(directory)) {
      const [, pid, otherHost] = LOCK.exec(name) ?? [];
      if (pid === undefined || name === own) continue;
      const path = join(directory, name);
      if (otherHost !== host || isRunning(Number(pid), readFileSync(path, 'utf8')))
        throw new Error(
          `is in use by another server (process ${pid} on ${otherHost}). Stop that server or choose another directory. If it isn't running, delete ${path}`,
        );
      rmSync(path, { force: true });
    }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EROFS') release();
    throw error;
  }
  return release;
}

function isRunning(pid: number, startTime: string): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
  return startTime === '' || startTime === startTimeOf(pid);
}

/** Distinguishes processes that had the same ID. Empty for a zombie, and without Linux's /proc. Source: proc(5). */
function startTimeOf(pid: number): string {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return fields[0] === 'Z' ? '' : (fields[19] ?? '');
  } catch {
    return '';
  }
}
