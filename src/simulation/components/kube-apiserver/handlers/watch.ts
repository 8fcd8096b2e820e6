import { invalid as invalidField, path } from '../../../apimachinery/field.ts';
import { quote } from '../../../apimachinery/go-format.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { ApiResponse } from '../../../apimachinery/request.ts';
import { invalid, isStatusFailure, type Status, tooOldResourceVersion } from '../../../apimachinery/status.ts';
import type { Process, Stream } from '../../../engine/index.ts';
import type { CacheEvent } from '../cacher/event.ts';
import { CacheWatcher, type Present } from '../cacher/watcher.ts';
import { withManagedFields } from '../field-manager/present.ts';
import { freshEnough, parseResourceVersion } from '../freshness.ts';
import { respond, type Scope } from '../scope.ts';
import { type Selection, select } from '../selection.ts';
import type { ApiServer } from '../server.ts';
import { partialMetadata, tableOf } from '../table.ts';
import { checkWatchOptions } from './options.ts';

/** Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go, defaultBookmarkFrequency. */
const BOOKMARK_US = 60_000_000;
const LAST_BOOKMARK_US = 2_000_000;
/**
 * Without a client timeout, a watch lasts 30 to 60 minutes. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/endpoints/handlers/get.go.
 */
const TIMEOUT_MIN_SECONDS = 1_800;

/** The initial events of a watch. */
interface Beginning {
  readonly state: readonly KubeObject[];
  readonly missed: readonly CacheEvent[];
  /** Events up to this revision are skipped. */
  readonly after: number;
}

/** Handles GET …?watch=true and returns `{stream}`. Each message on the stream is one WatchEvent. */
export function* watch(server: ApiServer, scope: Scope): Process<ApiResponse<unknown>> {
  const wrong = checkWatchOptions(scope.query);
  if (wrong !== undefined) return respond(wrong);
  const { resourceVersion = '', labelSelector, fieldSelector, sendInitialEvents } = scope.query;
  const { cacher } = scope.resource;
  const selection = select(scope.resource, scope.namespace, scope.request.name, labelSelector, fieldSelector);
  if (isStatusFailure(selection)) return respond(selection);
  if (resourceVersion !== '' && parseResourceVersion(resourceVersion) === undefined)
    return respond(malformedWatch(scope, resourceVersion));
  const stale =
    sendInitialEvents || !cacher.ready
      ? yield* freshEnough(server, scope.resource, sendInitialEvents ? resourceVersion : '0')
      : undefined;
  if (stale !== undefined) return respond(stale);
  const stream = scope.context.openStream();
  const beginning = begin(scope, selection, resourceVersion);
  if (isStatusFailure(beginning)) refuse(server, stream, beginning);
  else open(server, scope, stream, selection, beginning);
  return { code: 200, body: { stream } };
}

/** Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go, WatchPredicate; storage/errors.go, InterpretWatchError. */
function malformedWatch({ resource: { kind } }: Scope, text: string): Status {
  return invalid(kind.group, kind.resource, '', [
    invalidField(path('resourceVersion'), text, `strconv.ParseUint: parsing ${quote(text)}: invalid syntax`),
  ]);
}

/**
 * With no version or "0", a watch starts with the current state unless the client opts out. With a version, it starts
 * with the events since then, or fails if they have expired.
 */
function begin(scope: Scope, selection: Selection, resourceVersion: string): Beginning | Status {
  const { window, revision } = scope.resource.cacher;
  const unversioned = resourceVersion === '' || resourceVersion === '0';
  if (scope.query.sendInitialEvents ?? unversioned) return { state: selection.list(), missed: [], after: 0 };
  const since = unversioned ? revision : parseResourceVersion(resourceVersion)!;
  if (since >= revision) return { state: [], missed: [], after: since };
  const missed = window.since(since);
  return missed === undefined ? tooOldResourceVersion(since, window.oldestAfter) : { state: [], missed, after: since };
}

/** Accepts the watch and immediately sends an ERROR event, as a real server does. */
function refuse(server: ApiServer, stream: Stream, status: Status): void {
  server.self.spawn(
    (function* (): Process<void> {
      stream.send('watch', 'ERROR', '', { type: 'ERROR', object: status });
      stream.end();
    })(),
  );
}

function open(server: ApiServer, scope: Scope, stream: Stream, selection: Selection, beginning: Beginning): void {
  const { watchers } = scope.resource.cacher;
  const bookmarks = scope.query.allowWatchBookmarks === true;
  const watcher = new CacheWatcher(stream, selection, scope.resource.kind.resource, presentFor(server, scope));
  watcher.after = beginning.after;
  watchers.add(watcher);
  stream.onClosed = () => {
    watchers.delete(watcher);
    server.self.touch();
  };
  endInTime(server, scope, watcher);
  // Start after the response is sent, so that the client has the stream before the first event.
  server.self.spawn(
    (function* (): Process<void> {
      watcher.begin(beginning.state, beginning.missed);
      if (scope.query.sendInitialEvents && bookmarks) watcher.bookmark(bookmarkObject(scope, true));
    })(),
  );
  if (!bookmarks) return;
  remindLater(server, scope, watcher);
  remindBeforeTheEnd(server, scope, watcher);
}

function presentFor(server: ApiServer, scope: Scope): Present | undefined {
  const { accept } = scope.request;
  if (accept === 'partial-metadata') return partialMetadata;
  if (accept !== 'table') return scope.request.withoutManagedFields ? scope.conversion?.fromStored : shownBy(scope);
  const { kind } = scope.resource;
  return (object) =>
    tableOf(
      kind.printer,
      [object],
      { resourceVersion: object.metadata.resourceVersion },
      server.clock.nowUs,
      scope,
    ) as unknown as KubeObject;
}

/** Presents full objects, with managedFields, in the client's version. */
function shownBy({ conversion, release }: Scope): Present {
  return (object) =>
    conversion === undefined
      ? withManagedFields(object, release)
      : conversion.fromStored(withManagedFields(object, release));
}

function endInTime(server: ApiServer, scope: Scope, watcher: CacheWatcher): void {
  const { engine } = server.self;
  const seconds =
    scope.query.timeoutSeconds ||
    TIMEOUT_MIN_SECONDS + engine.random.stream('kube-apiserver/watch-timeout').int(TIMEOUT_MIN_SECONDS);
  engine.deadlines.add(seconds * 1_000_000, () => {
    if (!watcher.stream.open) return;
    scope.resource.cacher.watchers.delete(watcher);
    watcher.stream.end();
    server.self.touch();
  });
}

function remindLater(server: ApiServer, scope: Scope, watcher: CacheWatcher): void {
  server.self.engine.deadlines.add(BOOKMARK_US, () => {
    if (!watcher.stream.open) return;
    // A frozen server sends no bookmarks until it resumes.
    if (server.self.state === 'running') watcher.bookmark(bookmarkObject(scope, false));
    remindLater(server, scope, watcher);
  });
}

/**
 * Sends a final bookmark shortly before a watch times out. Source: kubernetes v1.32
 * .../storage/cacher/cache_watcher.go, nextBookmarkTime.
 */
function remindBeforeTheEnd(server: ApiServer, scope: Scope, watcher: CacheWatcher): void {
  const delayUs = (scope.query.timeoutSeconds ?? 0) * 1_000_000 - LAST_BOOKMARK_US;
  if (delayUs <= 0 || delayUs >= BOOKMARK_US) return;
  server.self.engine.deadlines.add(delayUs, () => {
    if (watcher.stream.open && server.self.state === 'running') watcher.bookmark(bookmarkObject(scope, false));
  });
}

function bookmarkObject(scope: Scope, initialEventsEnd: boolean): KubeObject {
  const { kind, apiVersion, cacher } = scope.resource;
  const annotations = initialEventsEnd ? { annotations: { 'k8s.io/initial-events-end': 'true' } } : {};
  return { kind: kind.kind, apiVersion, metadata: { resourceVersion: String(cacher.revision), ...annotations } };
}
