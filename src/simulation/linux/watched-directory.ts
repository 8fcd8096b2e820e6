import type { Machine } from '../engine/index.ts';

/** The directory where a kubelet looks for static pod manifests. */
export const MANIFEST_DIRECTORY = '/etc/kubernetes/manifests';
/** Where a container runtime looks for the configuration of its network plugin. */
export const NETWORK_DIRECTORY = '/etc/cni/net.d';

/** The disk keys for a machine's files and for its watched directories. */
export const FILES = '/';
const keyOf = (path: string): string => `directory ${path}`;

/** A directory on a machine's disk that's watched for changes, as with inotify. */
export class WatchedDirectory {
  readonly files = new Map<string, unknown>();
  /** The current watcher's callback. A restarted process replaces the previous one. */
  onChange: (() => void) | undefined;

  write(name: string, content: unknown): void {
    this.files.set(name, content);
    this.onChange?.();
  }

  /** False when there is no such file. */
  remove(name: string): boolean {
    const was = this.files.delete(name);
    if (was) this.onChange?.();
    return was;
  }
}

export function watchedDirectory({ disk }: Machine, path: string): WatchedDirectory {
  const key = keyOf(path);
  let directory = disk.get(key) as WatchedDirectory | undefined;
  if (directory) return directory;
  disk.set(key, (directory = new WatchedDirectory()));
  const below = `${path.slice(1)}/`;
  for (const [file, text] of (disk.get(FILES) as ReadonlyMap<string, string> | undefined) ?? [])
    if (file.startsWith(below) && file.length > below.length) directory.files.set(file.slice(below.length), text);
  return directory;
}

/** Lists a directory's files without creating or writing anything, so that an observer can call it. */
export function peekDirectory({ disk }: Machine, path: string): string[] {
  const directory = disk.get(keyOf(path)) as WatchedDirectory | undefined;
  if (directory) return [...directory.files.keys()];
  const below = `${path.slice(1)}/`;
  const names: string[] = [];
  for (const [file] of (disk.get(FILES) as ReadonlyMap<string, string> | undefined) ?? [])
    if (file.startsWith(below) && file.length > below.length) names.push(file.slice(below.length));
  return names;
}

/** Reads a file without creating or writing anything. */
export const peekFile = ({ disk }: Machine, path: string): string | undefined =>
  (disk.get(FILES) as ReadonlyMap<string, string> | undefined)?.get(path.slice(1));

/** Notifies a directory's watcher that a file was written or removed. `path` has no leading slash. */
export function tellWatcher({ disk, actors }: Machine, path: string, text: string | undefined): void {
  // The page gets a machine's files with its kubelet's record.
  actors.find(({ component }) => component === 'kubelet')?.touch();
  const slash = path.lastIndexOf('/');
  const name = path.slice(slash + 1);
  const directory = disk.get(keyOf(`/${path.slice(0, slash)}`)) as WatchedDirectory | undefined;
  if (!directory || name === '') return;
  if (text === undefined) directory.remove(name);
  else directory.write(name, text);
}
