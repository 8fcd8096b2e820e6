import { useRef, useState, type RefObject } from 'react';
import { store } from '../../../app/state/index.ts';
import { commandOf, pathOf, type Move } from '../logic/moves.ts';

/** A move made while the clock is paused gets this long to take effect. */
const PAUSED_EFFECT_US = 2_000_000;
/** The API server's bar names a request for this long. */
const SHOWN_US = 15_000_000;
const FLIGHT_MS = 450;

export interface Moves {
  /**
   * Returns the function that makes a move, or undefined if the move would do nothing. A move that contains whole
   * objects needs `refresh`, which rebuilds it when its turn comes, because an earlier move may have changed them.
   */
  readonly actionFor: (move: Move | undefined, refresh?: () => Move | undefined) => (() => void) | undefined;
  /** The last request with its response, such as `POST /pods → 201 Created`. `brief` leaves out a pod's name. */
  readonly last: { readonly request: string; readonly brief: string; readonly response: string } | undefined;
}

/** Moves a label between two parts of the board. */
async function fly(board: HTMLElement | null, text: string, from: string, to: string): Promise<void> {
  const [start, end] = [from, to].map((place) =>
    board?.querySelector(`[data-place="${place}"]`)?.getBoundingClientRect(),
  );
  if (!board || !start?.width || !end?.width) return;
  const { left, top } = board.getBoundingClientRect();
  const label = Object.assign(document.createElement('i'), { className: 'board__request', textContent: text });
  const frames = [start, end].map(({ x, y, width, height }) => ({
    left: `${x + width / 2 - left}px`,
    top: `${y + height / 2 - top + board.scrollTop}px`,
  }));
  board.append(label);
  await label.animate(frames, { duration: FLIGHT_MS, easing: 'ease-in-out' }).finished.catch(() => undefined);
  label.remove();
}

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

/**
 * Makes a move wait for the ones before it. A move on an object that is still waiting for the same request is a double
 * click, and is dropped. A new pod has no name yet, so each click creates one.
 */
function useQueue(): (move: Move, send: () => Promise<void>) => void {
  const last = useRef(Promise.resolve());
  const waiting = useRef(new Set<string>());
  return (move, send) => {
    const request = move.requests.at(-1)!;
    const key = `${request.method} ${request.namespace} ${pathOf(request)}`;
    if (request.name !== undefined && waiting.current.has(key)) return;
    waiting.current.add(key);
    const run = () => send().finally(() => waiting.current.delete(key));
    last.current = last.current.then(run, run);
  };
}

/** Sends moves one at a time, and shows each on its way through the API server. */
export function useMoves(board: RefObject<HTMLElement | null>): Moves {
  const [last, setLast] = useState<Moves['last'] & { readonly atUs: number }>();
  const enqueue = useQueue();
  const send = async (move: Move | undefined): Promise<void> => {
    if (!move?.requests.length) return;
    const main = move.requests.find(({ method }) => method === 'DELETE') ?? move.requests[0]!;
    const request = `${main.method} ${pathOf(main)}`;
    const label = `${main.method} ${main.subresource ?? main.resource}`;
    const { playback } = store();
    const wasPaused = playback.getState().clock.paused && playback.getState().playheadUs === null;
    const arrival = fly(board.current, label, move.role, 'api');
    const sent = store().actAndNotify(commandOf(move), request, true);
    if (wasPaused) store().clock({ type: 'play' });
    const result = await sent;
    if (!result) return;
    const { nowUs } = playback.getState();
    if (wasPaused) store().clock({ type: 'advance', toUs: nowUs + PAUSED_EFFECT_US });
    const accepted = main.method === 'POST' ? '201 Created' : '200 OK';
    setLast({
      request,
      brief: request.replace(/(?<=\/pods\/)[^/]+/, '…'),
      response: result.exitCode === 0 ? accepted : (/\((\w+)\)/.exec(result.stderr)?.[1] ?? 'Error'),
      atUs: nowUs,
    });
    if (result.exitCode === 0)
      void arrival.then(() => fly(board.current, label, 'api', move.node === '' ? 'scheduler' : `nodes/${move.node}`));
    // A command's result arrives before the frame that has its changes, which the next move needs.
    await frameAt(nowUs + (wasPaused ? PAUSED_EFFECT_US : 1));
  };
  const { playheadUs, nowUs } = store().playback.getState();
  if (last && (nowUs < last.atUs || nowUs > last.atUs + SHOWN_US)) setLast(undefined);
  return {
    last: playheadUs === null ? last : undefined,
    actionFor: (move, refresh = () => move) =>
      move?.requests.length ? () => enqueue(move, () => send(refresh())) : undefined,
  };
}
