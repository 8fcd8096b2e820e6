import { useState, type RefObject } from 'react';
import { store } from '../../../app/state/index.ts';
import { commandOf, pathOf, type Move } from '../logic/moves.ts';

/** A move made while the clock is paused gets this long to take effect. */
const PAUSED_EFFECT_US = 2_000_000;
/** The API server's bar names a request for this long. */
const SHOWN_US = 15_000_000;
const FLIGHT_MS = 450;

export interface Moves {
  /** Returns the function that makes a move, or undefined if the move would do nothing. */
  readonly actionFor: (move: Move | undefined) => (() => void) | undefined;
  /** The last request with its response, such as `POST /pods → 201 Created`. */
  readonly last: { readonly request: string; readonly response: string } | undefined;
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

/** Sends moves one at a time, and shows each on its way through the API server. */
export function useMoves(board: RefObject<HTMLElement | null>): Moves {
  const [last, setLast] = useState<Moves['last'] & { readonly atUs: number }>();
  const [isBusy, setBusy] = useState(false);
  const send = async (move: Move): Promise<void> => {
    const main = move.requests.find(({ method }) => method === 'DELETE') ?? move.requests[0]!;
    const request = `${main.method} ${pathOf(main)}`;
    const label = `${main.method} ${main.subresource ?? main.resource}`;
    const { playback } = store();
    const wasPaused = playback.getState().clock.paused && playback.getState().playheadUs === null;
    const arrival = fly(board.current, label, move.role, 'api');
    setBusy(true);
    const sent = store().actAndNotify(commandOf(move), request, true);
    if (wasPaused) store().clock({ type: 'play' });
    const result = await sent.finally(() => setBusy(false));
    if (!result) return;
    const { nowUs } = playback.getState();
    if (wasPaused) store().clock({ type: 'advance', toUs: nowUs + PAUSED_EFFECT_US });
    const accepted = main.method === 'POST' ? '201 Created' : '200 OK';
    setLast({
      request,
      response: result.exitCode === 0 ? accepted : (/\((\w+)\)/.exec(result.stderr)?.[1] ?? 'Error'),
      atUs: nowUs,
    });
    await arrival;
    if (result.exitCode === 0)
      await fly(board.current, label, 'api', move.node === '' ? 'scheduler' : `nodes/${move.node}`);
  };
  const { playheadUs, nowUs } = store().playback.getState();
  if (last && (nowUs < last.atUs || nowUs > last.atUs + SHOWN_US)) setLast(undefined);
  return {
    last: playheadUs === null ? last : undefined,
    actionFor: (move) => (move?.requests.length ? () => void (isBusy || send(move)) : undefined),
  };
}
