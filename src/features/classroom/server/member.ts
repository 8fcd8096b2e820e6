import type { IncomingMessage } from 'node:http';
import type { HttpBindings } from '@hono/node-server';
import type { Context } from 'hono';
import { studentOf } from '../../../hosts/node/auth/caller.ts';
import { isRestricted } from '../../../hosts/node/auth/secret-access.ts';
import type { Member } from './classroom.ts';

export type Env = { Bindings: HttpBindings };

/** Who sent a request that the authenticator has admitted. Without `--class`, a read-only client is a guest. */
export function memberOf(incoming: IncomingMessage): Member {
  const id = studentOf(incoming);
  if (id !== undefined) return { role: 'student', id };
  return isRestricted(incoming) ? { role: 'guest', address: incoming.socket.remoteAddress ?? '' } : { role: 'teacher' };
}

export const senderOf = (c: Context<Env>): Member => memberOf(c.env.incoming);
