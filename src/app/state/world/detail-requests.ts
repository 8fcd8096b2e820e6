import type { DetailKeys } from '../../../protocol/index.ts';

/** Merges the keys whose full records the page needs from a large cluster, and sends the list when it changes. */
export class DetailRequests {
  private readonly byRequester = new Map<string, DetailKeys>();
  private sent = '';
  private readonly say: (keys: DetailKeys) => void;

  constructor(say: (keys: DetailKeys) => void) {
    this.say = say;
  }

  /** Replaces the keys that `who` needs. */
  set(who: string, keys: DetailKeys): void {
    this.byRequester.set(who, keys);
    this.sendIfChanged();
  }

  /** Resends the list, for a new host. */
  resend(): void {
    this.sent = '';
    this.sendIfChanged();
  }

  private sendIfChanged(): void {
    const keys = [...new Set([...this.byRequester.values()].flat())].toSorted();
    const text = keys.join('\n');
    if (text === this.sent) return;
    this.sent = text;
    this.say(keys);
  }
}
