// Sends the user's moves one at a time.
import { createStore } from 'zustand/vanilla';
import { pageState, store, viewUs } from '../../../app/state/index.ts';
import { commandOf, pathOf, type Move } from '../logic/moves.ts';

/** A move made while the clock is paused gets this long to take effect. */
const PAUSED_EFFECT_US = 2_000_000;

/** The last request with its response, such as `POST /pods` and `201 Created`. */
export const lastRequest = createStore<
  { readonly request: string; readonly response: string; readonly atUs: number } | undefined
>()(() => undefined);

type Plan = (nowUs: number) => Move | undefined;

const planned = (plan: Plan): Move | undefined => {
  // A lesson has judged the round, or hasn't started the next one.
  const isOver =
    store().highlight.getState().isSolved || pageState.getState().isWatching || store().lesson.getState().awaitsRound;
  const move = isOver ? undefined : plan(viewUs(store().playback.getState()));
  return move?.requests.length ? move : undefined;
};

/** Waits until the page has reached a time, or the clock has been paused or rewound. */
function frameAt(atUs: number): Promise<void> {
  return new Promise((resolve) => {
    const unsubscribe = store().playback.subscribe(({ nowUs, clock }, before) => {
      if (nowUs < atUs && nowUs >= before.nowUs && !clock.paused) return;
      unsubscribe();
      resolve();
    });
  });
}

async function send(move: Move | undefined): Promise<void> {
  if (!move) return;
  const main = move.requests.find(({ method }) => method === 'DELETE') ?? move.requests[0]!;
  const request = `${main.method} ${pathOf(main)}`;
  const { playback } = store();
  const wasPaused = playback.getState().clock.paused && playback.getState().playheadUs === null;
  const sent = store().actAndNotify(commandOf(move), request, true);
  if (wasPaused) store().clock({ type: 'play' });
  const result = await sent;
  if (!result) return;
  const { nowUs } = playback.getState();
  if (wasPaused) store().clock({ type: 'advance', toUs: nowUs + PAUSED_EFFECT_US });
  const accepted = main.method === 'POST' ? '201 Created' : '200 OK';
  const response = result.exitCode === 0 ? accepted : (/\((\w+)\)/.exec(result.stderr)?.[1] ?? 'Error');
  lastRequest.setState({ request, response, atUs: nowUs }, true);
  // A command's result arrives before the frame that has its changes, which the next move needs.
  await frameAt(nowUs + (wasPaused ? PAUSED_EFFECT_US : 1));
}

const queues = new WeakMap<object, { last: Promise<void>; readonly waiting: Set<string> }>();

/**
 * Returns the function that makes a move, or undefined if it would do nothing. A move on an object that is still waiting
 * for the same request is a double click, and is dropped. A new pod has no name yet, so each click creates one.
 * `refresh` builds the move again when its turn comes.
 */
export function actionFor(plan: Plan, refresh: Plan = plan): (() => void) | undefined {
  const request = planned(plan)?.requests.at(-1);
  if (!request) return undefined;
  return () => {
    const queue = queues.get(store()) ?? { last: Promise.resolve(), waiting: new Set<string>() };
    const key = `${request.method} ${request.namespace} ${pathOf(request)}`;
    if (request.name !== undefined && queue.waiting.has(key)) return;
    queues.set(store(), queue);
    queue.waiting.add(key);
    const run = () => send(planned(refresh)).finally(() => queue.waiting.delete(key));
    queue.last = queue.last.then(run, run);
  };
}
