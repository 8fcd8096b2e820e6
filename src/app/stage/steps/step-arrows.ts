// Turns a step's messages into arrows: one for the watch event that its actor got, and one for what it wrote.
import type { MessageRecord } from '../../../protocol/index.ts';
import { bottomOf, type Point } from '../../kit/look/geometry.ts';
import type { Routes } from '../layout/route.ts';
import { Lane } from '../travel/paths.ts';
import { isServer } from '../../kit/steps/travelers.ts';

export interface Arrow {
  readonly points: readonly Point[];
  /** The message between the actor and the API server, which names the arrow. */
  readonly message: MessageRecord;
  /** The key of the object. A request to create one may not have its name yet. */
  readonly about: string;
  /** The center of its label. */
  readonly labelAt: Point;
}

/** The two arrows run this far on either side of the wires, in stage pixels. */
const OFFSET = 3;
const LABEL = { width: 0, height: 19 };

/** Moves a line of right angles to the right of its direction of travel. */
function beside(points: readonly Point[]): Point[] {
  const distinct = points.filter((point, at) => point.x !== points[at - 1]?.x || point.y !== points[at - 1]?.y);
  return distinct.map(({ x, y }, at) => {
    const [before = { x, y }, after = { x, y }] = [distinct[at - 1], distinct[at + 1]];
    return { x: x - OFFSET * Math.sign(after.y - before.y), y: y + OFFSET * Math.sign(after.x - before.x) };
  });
}

/** The arrow between a client and etcd. `stored` is the message between the API server and etcd. */
function arrowOf(message: MessageRecord, stored: MessageRecord | undefined, routes: Routes, row: number): Arrow {
  const isWatch = message.kind === 'watch';
  const [server, client, etcd] = isWatch
    ? [message.from, message.to, stored?.from]
    : [message.to, message.from, stored?.to];
  const lane = new Lane(routes, server, LABEL);
  const [own, stores] = [lane.linkOf(client), lane.linkOf(etcd ?? '')];
  const outward = [...own, ...(stores.length > 0 ? stores.toReversed() : [lane.station])];
  const x = ((own.at(-1) ?? lane.station).x + lane.station.x) / 2;
  const y = row < 0 ? lane.rect.y - LABEL.height / 2 - 1 : bottomOf(routes.layout.bar) + (row + 0.5) * LABEL.height + 3;
  const about = isWatch ? message.about : (stored ?? message).about;
  return { points: beside(isWatch ? outward.reverse() : outward), message, about, labelAt: { x, y } };
}

/** The watch's label is above the lane and the write's below it, unless they share a row. A folded control plane has both below. */
export function arrowsOf(messages: readonly MessageRecord[], routes: Routes, sharesRow = false): Arrow[] {
  const watch = messages.findLast(({ kind, from }) => kind === 'watch' && isServer(from));
  const write = messages.findLast(({ kind, to }) => kind === 'request' && isServer(to));
  const [fromEtcd, toEtcd] = ['etcd watch', 'etcd Txn'].map((name) =>
    messages.findLast(({ method }) => method === name),
  );
  const firstRow = routes.layout.folded ? 0 : -1;
  return [
    ...(watch ? [arrowOf(watch, fromEtcd, routes, firstRow)] : []),
    ...(write ? [arrowOf(write, toEtcd, routes, sharesRow ? firstRow : watch ? firstRow + 1 : 0)] : []),
  ];
}
