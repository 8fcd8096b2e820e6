import type { LessonProgress } from '../../../protocol/index.ts';
import type { Store } from '../../../app/state/index.ts';
import type { ServerFeed } from '../../../app/state/activities/server-feed.ts';
import type { ServerRequest } from './server-request.ts';
import type { HostPort } from '../../../app/state/session/index.ts';
import { canFilter, chooseNamespace } from '../../../app/state/world/choose-namespace.ts';
import { classroomState } from './state.ts';

const RECONNECT_MS = 2_000;

/** Turns the teacher's controls off for everyone else. The server enforces the same limits. */
export function applyRole({ session, playback, notices }: Store, feed: ServerFeed): void {
  const apply = (): void => {
    const view = feed.getState().class;
    if (!view) return;
    // During the activity, an undo, a fault or a change of load would decide a student's result.
    session.isStudent = view.role !== 'teacher' || (!!view.shops && view.shops.phase !== 'interrupted');
    playback.setState({ isLocked: session.isStudent && session.isServed });
    if (view.role !== 'guest' || !session.isServed) return;
    // Someone else may join on this page, or it may be another class, so waiting commands must not run.
    session.identity = {};
    // A guest is connected although no cluster arrives.
    const { notices: shown, dismiss } = notices.getState();
    for (const { id, key } of shown) if (key === 'disconnected') dismiss(id);
  };
  feed.subscribe((now, before) => now.class !== before.class && apply());
  apply();
}

/** Filters the shared cluster to the student's namespace, except while it illustrates a slide. They can widen it. */
export function showOwnNamespace(store: Store, feed: ServerFeed): void {
  const { session, world, playback, activity, deck } = store;
  const update = (): void => {
    const view = feed.getState().class;
    const { followsSlide, showsShared } = classroomState.getState();
    const isShared = session.isServed && canFilter(store) && !(followsSlide && showsShared === 'no');
    const home = view?.role === 'student' && isShared ? view.student.id : '';
    if (home === world.filter.home) return;
    world.filter.home = home;
    chooseNamespace(store, home);
  };
  for (const source of [feed, playback, activity.state, deck.state, classroomState]) source.subscribe(update);
  update();
}

/**
 * Keeps a connection open while the page runs a private cluster, so that the student stays connected in the roster and
 * hears about slides. It acknowledges no frames, so the server sends only the first.
 */
export function stayPresent({ session, playback, options }: Store, feed: ServerFeed): void {
  let port: HostPort | undefined;
  const close = (): void => {
    port?.close();
    port = undefined;
  };
  const update = (): void => {
    if (session.isServed) return close();
    if (!playback.getState().topology) return;
    port ??= options.attach!({ message: () => undefined, failed: () => (close(), setTimeout(update, RECONNECT_MS)) });
  };
  playback.subscribe(({ topology }, before) => topology !== before.topology && update());
  // A connection keeps the identity that it was opened with.
  feed.subscribe((now, before) => {
    if (before.class?.role === 'guest' && now.class?.role === 'student') queueMicrotask(() => (close(), update()));
  });
  update();
}

/** Tells the server the furthest step that a student has reached in their current lesson. */
export function reportProgress({ lesson, activity }: Store, feed: ServerFeed, request: ServerRequest): void {
  let furthest: LessonProgress | undefined;
  let queue: Promise<unknown> = Promise.resolve();
  const send = (): void => {
    if (furthest && feed.getState().class?.role === 'student')
      queue = queue.then(() => request('PUT', 'class/progress', furthest));
  };
  const update = (): void => {
    const { id, step, steps, titles } = lesson.getState();
    if (id === '' || !titles) return;
    const reached = step + 1;
    // As in its guide, homework doesn't count the ending.
    const total = activity.current.kind === 'homework' ? Math.max(1, steps) : steps + 1;
    const progress = {
      lesson: id,
      title: titles.lesson,
      step: Math.min(reached, total),
      steps: total,
      done: step >= steps,
    };
    if (furthest?.lesson === id && furthest.step >= reached) return;
    furthest = progress;
    send();
  };
  lesson.subscribe(update);
  // The server may have missed a step while the student was offline or hadn't joined.
  let told = -1;
  feed.subscribe(({ class: view, connection }, before) => {
    if (view === before.class || view?.role !== 'student' || told === connection) return;
    told = connection;
    send();
  });
  update();
}
