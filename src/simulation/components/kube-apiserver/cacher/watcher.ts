import { getOrInsert } from '../../../../protocol/collections.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { WatchEvent } from '../../../apimachinery/request.ts';
import type { Stream } from '../../../engine/index.ts';
import type { Selection } from '../selection.ts';
import type { CacheEvent } from './event.ts';

/** Converts an object to the form that the client requested: unchanged, a Table, or another version. */
export type Present = (object: KubeObject) => KubeObject;

/** One watch of one client. */
export class CacheWatcher {
  /** Buffers events that occur before the initial events are sent. */
  private held: CacheEvent[] | null = [];
  readonly stream: Stream;
  readonly selection: Selection;
  /** Events up to this revision aren't sent, because the client has seen them or asked to start later. */
  after = 0;
  private readonly resource: string;
  private readonly methods: Readonly<Record<WatchEvent['type'], string>>;
  private readonly present: Present | undefined;

  constructor(stream: Stream, selection: Selection, resource: string, present: Present | undefined) {
    this.stream = stream;
    this.selection = selection;
    this.resource = resource;
    this.methods = methodsOf(resource);
    this.present = present;
  }

  /** Sends the initial state or the missed events. After that, events are sent as they occur. */
  begin(state: readonly KubeObject[], missed: readonly CacheEvent[]): void {
    const held = this.held!;
    this.held = null;
    for (const object of state) this.send({ type: 'ADDED', object }, aboutOf(this.resource, object), false);
    for (const event of missed) this.handle(event);
    for (const event of held) this.handle(event);
  }

  /** Sends the event as seen through the watcher's selectors, if it matches them. */
  handle(event: CacheEvent): void {
    if (this.held !== null) {
      this.held.push(event);
      return;
    }
    if (event.revision <= this.after) return;
    const { selection } = this;
    const sees = event.type !== 'DELETED' && selection.matches(event.object);
    const saw = event.previous !== undefined && selection.matches(event.previous);
    if (!sees && !saw) return;
    const about = (event.about ??= aboutOf(this.resource, event.object));
    this.send(sees ? (saw ? event.plain : event.arrival) : event.departure, about, event.heartbeat);
  }

  /** Sends a bookmark with the client's current resource version. */
  bookmark(object: KubeObject): void {
    this.stream.send('heartbeat', this.methods.BOOKMARK, '', { type: 'BOOKMARK', object });
  }

  private send(event: WatchEvent, about: string, heartbeat: boolean): void {
    const body = this.present ? { type: event.type, object: this.present(event.object) } : event;
    this.stream.send(heartbeat ? 'heartbeat' : 'watch', this.methods[event.type], about, body);
  }
}

/** How the trace names an object: `pods/default/web`. */
function aboutOf(resource: string, { metadata: { namespace, name } }: KubeObject): string {
  return namespace === undefined ? `${resource}/${name}` : `${resource}/${namespace}/${name}`;
}

const methods = new Map<string, Readonly<Record<WatchEvent['type'], string>>>();

/** Returns the cached method names for a resource's watch events, such as `MODIFIED pods`. */
function methodsOf(resource: string): Readonly<Record<WatchEvent['type'], string>> {
  return getOrInsert(methods, resource, () => ({
    ADDED: `ADDED ${resource}`,
    MODIFIED: `MODIFIED ${resource}`,
    DELETED: `DELETED ${resource}`,
    BOOKMARK: `BOOKMARK ${resource}`,
    ERROR: `ERROR ${resource}`,
  }));
}
