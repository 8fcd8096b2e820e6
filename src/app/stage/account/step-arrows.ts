// Turns a step's messages into arrows: one for the watch event that its actor got, and one for what it wrote.
import type { MessageRecord } from '../../../protocol/index.ts';
import { bottomOf, type Point } from '../layout/geometry.ts';
import type { Routes } from '../layout/route.ts';
import { isServer, Lane } from '../travel/paths.ts';

export interface Arrow {
  readonly points: readonly Point[];
  /** The message between the actor and the API server, which names the arrow. */
  readonly message: MessageRecord;
  /** The center of its label. */
  readonly labelAt: Point;
}

/** The two arrows run this far on either side of the wires, in stage pixels. */
const OFFSET = 5;
const LABEL = { width: 0, height: 19 };

/** Moves a line of right angles to the right of its direction of travel. */
function beside(points: readonly Point[]): Point[] {
  const distinct = points.filter((point, at) => point.x !== points[at - 1]?.x || point.y !== points[at - 1]?.y);
  return distinct.map(({ x, y }, at) => {
    const [before = { x, y }, after = { x, y }] = [distinct[at - 1], distinct[at + 1]];
    return { x: x - OFFSET * Math.sign(after.y - before.y), y: y + OFFSET * Math.sign(after.x - before.x) };
  });
}

export function arrowsOf(messages: readonly MessageRecord[], routes: Routes): Arrow[] {
  const watch = messages.findLast(({ kind, from }) => kind === 'watch' && isServer(from));
  const write = messages.findLast(({ kind, to }) => kind === 'request' && isServer(to));
  return [watch, write].flatMap((message) => {
    if (!message) return [];
    const [server, client] = message === watch ? [message.from, message.to] : [message.to, message.from];
    const lane = new Lane(routes, server, LABEL);
    const store = messages.find(({ from, to }) =>
      message === watch ? to === server : from === server && to !== client,
    );
    const [own, etcd] = [lane.linkOf(client), lane.linkOf(message === watch ? (store?.from ?? '') : (store?.to ?? ''))];
    const outward = [...own, ...(etcd.length > 0 ? etcd.toReversed() : [lane.station])];
    const x = ((own.at(-1) ?? lane.station).x + lane.station.x) / 2;
    const isAbove = message === watch && lane.rect.y > LABEL.height;
    const below = bottomOf(routes.layout.bar) + LABEL.height / 2 + 3;
    const y = isAbove
      ? lane.rect.y - LABEL.height / 2 - 1
      : below + (message === write && watch && lane.rect.y <= LABEL.height ? LABEL.height + 1 : 0);
    return { points: beside(message === watch ? outward.reverse() : outward), message, labelAt: { x, y } };
  });
}
