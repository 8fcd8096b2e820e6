import type { CommitListener, MvccStore } from './mvcc/store.ts';

/** Reports every commit once and in order, from whichever member's store applies it first. */
export class CommitFollower {
  private told = 0;
  private teller: MvccStore | undefined;
  private readonly ends: (() => void)[] = [];
  private readonly listener: CommitListener;

  constructor(stores: readonly MvccStore[], listener: CommitListener) {
    this.listener = listener;
    const [only] = stores;
    if (stores.length === 1) this.ends.push(only.onCommit(listener));
    else for (const store of stores) this.add(store);
  }

  /** Follows another member's store. Used only in multi-member clusters. */
  add(store: MvccStore): void {
    this.told = Math.max(this.told, store.revision);
    this.ends.push(
      store.onCommit((event, span, nowUs) => {
        const { modRevision } = event.kv;
        // A transaction writes several keys at one revision. The store that reported the first key reports them all.
        if (modRevision < this.told || (modRevision === this.told && store !== this.teller)) return;
        this.told = modRevision;
        this.teller = store;
        this.listener(event, span, nowUs);
      }),
    );
  }

  end(): void {
    for (const end of this.ends.splice(0)) end();
  }
}
