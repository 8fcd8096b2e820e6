import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { WatchEvent } from '../../../apimachinery/request.ts';
import { withResourceVersion } from '../storage/stamp.ts';

type ChangeType = 'ADDED' | 'MODIFIED' | 'DELETED';

/** A change that the watch cache dispatches. Objects are frozen and have their resourceVersion set. */
export class CacheEvent {
  readonly type: ChangeType;
  /** For a DELETED event, this is the last state with the revision of the deletion. */
  readonly object: KubeObject;
  readonly previous: KubeObject | undefined;
  readonly revision: number;
  readonly atUs: number;
  readonly heartbeat: boolean;
  /** The object's name in the trace, set when the event is first sent. */
  about: string | undefined;
  private asItIs: WatchEvent | undefined;
  private asArrival: WatchEvent | undefined;
  private asDeparture: WatchEvent | undefined;

  constructor(
    type: ChangeType,
    object: KubeObject,
    previous: KubeObject | undefined,
    revision: number,
    atUs: number,
    heartbeat: boolean,
  ) {
    this.type = type;
    this.object = object;
    this.previous = previous;
    this.revision = revision;
    this.atUs = atUs;
    this.heartbeat = heartbeat;
  }

  /** The event shared by all watchers that matched the object before and still do. */
  get plain(): WatchEvent {
    return (this.asItIs ??= { type: this.type, object: this.object });
  }

  /** The event for watchers that start matching the object. */
  get arrival(): WatchEvent {
    return (this.asArrival ??= { type: 'ADDED', object: this.object });
  }

  /**
   * The event for watchers that stop matching the object: its last matching state, at the current revision. Source:
   * kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/storage/cacher/cache_watcher.go, convertToWatchEvent.
   */
  get departure(): WatchEvent {
    return (this.asDeparture ??= {
      type: 'DELETED',
      object: this.type === 'DELETED' ? this.object : withResourceVersion(this.previous!, this.revision),
    });
  }
}
