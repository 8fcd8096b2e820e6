import { givenBefore, type LoggedCommand, type SessionFile, stormDayOf } from '../../protocol/index.ts';
import { isDay, SHOP_IMAGE, stormOf } from './draw.ts';

/**
 * Why a result cannot stand beside those of others. `forged`: cluster or weather are not those of the day; `users`: the player sent users, or sent them away;
 * `weather`: mended a machine or a link while the storm lasted; `shop`: ran a program that is not the shop.
 */
export type Foul = 'forged' | 'users' | 'weather' | 'shop';

/** The same text for the same value, in whatever order its fields came. */
const canonical = (value: unknown): string =>
  JSON.stringify(value, (_key, part: unknown) =>
    part === null || typeof part !== 'object' || Array.isArray(part)
      ? part
      : Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1))),
  );

/** Whether a session calls itself the storm of a day, and has other machines or other weather than that day draws. */
export function isForged(session: SessionFile): boolean {
  const day = stormDayOf(session);
  if (day === undefined) return false;
  if (!isDay(day)) return true;
  const { topology, naming } = stormOf(day);
  return session.naming !== naming || canonical(session.topology) !== canonical(topology);
}

/** `images`: of the containers of each pod that answers for the shop, or once did. Undefined: the result counts. */
export function foulOf(session: SessionFile, images: readonly (readonly string[])[]): Foul | undefined {
  const day = stormDayOf(session);
  if (day === undefined || isForged(session)) return 'forged';
  const given = givenBefore(session);
  if (canonical(session.commands.slice(0, given)) !== canonical(stormOf(day).commands)) return 'forged';
  const { fromUs, toUs } = session.topology.storm!;
  const own = session.commands.slice(given).filter(({ atUs }) => atUs < toUs);
  if (own.some(({ command }) => command.type === 'traffic')) return 'users';
  if (own.some((entry) => entry.atUs >= fromUs && mends(entry))) return 'weather';
  return images.every((ofOne) => ofOne.includes(SHOP_IMAGE)) ? undefined : 'shop';
}

const mends = ({ command }: LoggedCommand): boolean =>
  command.type === 'fault' && (command.fault === 'power-on' || command.fault === 'heal');
