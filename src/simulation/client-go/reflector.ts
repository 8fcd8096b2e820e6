import type { KubeList, KubeObject } from '../apimachinery/meta.ts';
import type { ApiQuery, WatchEvent } from '../apimachinery/request.ts';
import type { Status } from '../apimachinery/status.ts';
import { Future, type MessageKind, type Process, type RandomStream, type Stream } from '../engine/index.ts';
import { isConnectionFailure, isFailure, type ResourceClient } from './client.ts';

/** The store that a reflector writes to. */
export interface ReflectorTarget<T> {
  /** Receives the full list, at startup and after a relist. Takes no virtual time. */
  replace(items: readonly T[]): Process<void>;
  apply(event: WatchEvent<T>): void;
}

const MAX_ERRORS = 20;
const BACKOFF_INITIAL_US = 800_000;
const BACKOFF_MAX_US = 30_000_000;

/**
 * Keeps a target in sync with a resource. It lists once and then watches. A broken watch resumes from the last resource
 * version, and the reflector relists if that version has expired. Source: client-go v0.32 tools/cache/reflector.go,
 * ListAndWatch. Differs: lists aren't paginated, because a list is one message. There is no watch-list streaming and no
 * bookmark timeout.
 */
export class Reflector<T extends KubeObject> {
  private resourceVersion = '';
  private stream: Stream | undefined;
  private backoffUs = BACKOFF_INITIAL_US;
  private readonly random: RandomStream;
  private readonly resource: ResourceClient<T>;
  private readonly namespace: string;
  private readonly query: ApiQuery;
  private readonly target: ReflectorTarget<T>;
  private readonly kind: MessageKind;

  constructor(
    resource: ResourceClient<T>,
    namespace: string,
    query: ApiQuery,
    target: ReflectorTarget<T>,
    kind: MessageKind = 'request',
  ) {
    this.resource = resource;
    this.namespace = namespace;
    this.query = query;
    this.target = target;
    this.kind = kind;
    const { actor } = resource.client;
    this.random = actor.engine.random.stream(`${actor.id}/reflector`);
  }

  *run(): Process<void> {
    for (;;) {
      if (this.resourceVersion === '' && !(yield* this.list())) {
        yield* this.backOff();
        continue;
      }
      yield* this.watch();
    }
  }

  /** Closes the watch. The caller must cancel the reflector's task first. */
  stop(): void {
    this.stream?.close();
    this.stream = undefined;
  }

  private *list(): Process<boolean> {
    const list = yield* this.resource.list(this.namespace, {
      query: { ...this.query, resourceVersion: '0' },
      kind: this.kind,
    });
    if (isFailure(list)) return (this.report(list), false);
    const items = (list as KubeList<T>).items;
    this.resourceVersion = list.metadata.resourceVersion ?? '';
    yield* this.target.replace(items);
    return true;
  }

  /** Watches until the stream ends; decides whether the next round lists again. */
  private *watch(): Process<void> {
    const query = { ...this.query, resourceVersion: this.resourceVersion, allowWatchBookmarks: true };
    const answer = yield* this.resource.watch(this.namespace, { query, kind: this.kind });
    if (isFailure(answer)) {
      if (!isConnectionFailure(answer) && answer.code === 410) this.resourceVersion = '';
      else this.report(answer);
      return yield* this.backOff();
    }
    const ended = new Future<string>();
    this.follow(answer.stream, ended);
    const startedUs = this.resource.client.actor.engine.nowUs;
    yield ended;
    if (this.resource.client.actor.engine.nowUs - startedUs > 10_000_000) this.backoffUs = BACKOFF_INITIAL_US;
    yield* this.backOff();
  }

  private report({ message = '' }: Status): void {
    const {
      client: { actor },
      resource: { resource },
    } = this.resource;
    const errors = (actor.watchErrors ??= []);
    if (errors.push({ atUs: actor.engine.nowUs, resource, message }) > MAX_ERRORS) errors.shift();
    actor.onLog?.('watch-failed', resource, { message });
  }

  private follow(stream: Stream, ended: Future<string>): void {
    this.stream = stream;
    stream.onMessage = (body) => {
      const event = body as WatchEvent<T>;
      if (event.type === 'ERROR') {
        this.resourceVersion = '';
        stream.close();
        ended.resolve('error');
        return;
      }
      this.resourceVersion = event.object.metadata.resourceVersion!;
      if (event.type !== 'BOOKMARK') this.target.apply(event);
    };
    stream.onClose = (reason) => ended.resolve(reason);
  }

  private *backOff(): Process<void> {
    // Add up to 100% jitter so that a thousand kubelets don't reconnect at the same time.
    yield this.backoffUs + this.random.int(this.backoffUs);
    this.backoffUs = this.backoffUs * 2 > BACKOFF_MAX_US ? BACKOFF_MAX_US : this.backoffUs * 2;
  }
}
