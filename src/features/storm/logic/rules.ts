import {
  givenBefore,
  restoresNodeOrLink,
  type SessionFile,
  type SimulationCommand,
  stormDayOf,
  voidsResult,
  type VoidingAction,
  withoutExitCode,
} from '../../../protocol/index.ts';
import { isDay, SHOP_IMAGE, stormOf } from './draw.ts';

/**
 * Why a result counts as practice. `forged`: the cluster or its events aren't those of the day. `users`: the player
 * changed the traffic. `weather`: the player restored a node or link during the storm. `shop`: the shop ran another image.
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
  if (canonical(session.commands.slice(0, given).map(withoutExitCode)) !== canonical(stormOf(day).commands))
    return 'forged';
  const own = session.commands.slice(given);
  const did = (action: VoidingAction): boolean =>
    own.some(({ atUs, command }) => actionOf(command) === action && voidsResult(session.topology.storm!, action, atUs));
  if (did('traffic')) return 'users';
  if (did('restore')) return 'weather';
  return !did('image') && images.every((ofOne) => ofOne.includes(SHOP_IMAGE)) ? undefined : 'shop';
}

function actionOf(command: SimulationCommand): VoidingAction | undefined {
  if (command.type === 'traffic') return 'traffic';
  if (command.type === 'stand-in' || command.type === 'behavior') return 'image';
  return command.type === 'fault' && restoresNodeOrLink(command.fault) ? 'restore' : undefined;
}
