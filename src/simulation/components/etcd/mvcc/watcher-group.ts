import { bisect } from '../../../../protocol/bisect.ts';

/** A watcher of the keys in [from, to), or from `from` on when `to` is undefined. */
export interface Watcher {
  readonly from: string;
  readonly to: string | undefined;
}

/**
 * Finds a key's watchers without scanning all of them. Watchers are sorted by start key, with a running maximum of
 * their end keys. Source: etcd 3.5 server/storage/mvcc/watcher_group.go, which keeps an interval tree.
 */
export class WatcherGroup<W extends Watcher> {
  private sorted: W[] = [];
  /** `furthest[i]` is the greatest end among `sorted[0..i]`; undefined means no end. */
  private furthest: (string | undefined)[] = [];

  get size(): number {
    return this.sorted.length;
  }

  all(): readonly W[] {
    return this.sorted;
  }

  add(watcher: W): void {
    const index = this.startingAfter(watcher.from);
    this.sorted.splice(index, 0, watcher);
    this.measure();
  }

  delete(watcher: W): boolean {
    const index = this.sorted.indexOf(watcher);
    if (index < 0) return false;
    this.sorted.splice(index, 1);
    this.measure();
    return true;
  }

  visit(key: string, visit: (watcher: W) => void): void {
    for (let i = this.startingAfter(key) - 1; i >= 0; i--) {
      const furthest = this.furthest[i];
      if (furthest !== undefined && furthest <= key) return;
      const watcher = this.sorted[i];
      if (watcher.to === undefined || key < watcher.to) visit(watcher);
    }
  }

  /** The first index whose watcher starts after `key`. */
  private startingAfter(key: string): number {
    return bisect(this.sorted.length, (index) => this.sorted[index].from <= key);
  }

  private measure(): void {
    let furthest: string | undefined = '';
    this.furthest = this.sorted.map(({ to }) => {
      furthest =
        furthest === undefined || to === undefined || to > furthest
          ? furthest === undefined
            ? undefined
            : to
          : furthest;
      return furthest;
    });
  }
}
