import { type Context, Hono } from 'hono';
import * as z from 'zod/mini';
import type { ShopsView } from '../../../../protocol/host/class-shops.ts';
import { take } from '../../../../protocol/validation/schema.ts';
import { problemText } from '../../../../hosts/node/scenario.ts';
import { ROUND_IDS } from '../../logic/shops/rounds.ts';
import { type Env, senderOf } from '../member.ts';
import type { ShopActivity } from './activity.ts';
import { NODE_NAMES } from './commands.ts';

const startRequest = z.object({ round: z._default(z.enum(ROUND_IDS), 'power'), rehearsal: z.optional(z.boolean()) });
const failRequest = z.object({ node: z._default(z.enum(NODE_NAMES), 'node-2') });

/** The routes below /class/shops. `classRefusal` lets students use only the history. */
export function shopRoutes(activity: ShopActivity): Hono<Env> {
  /** Runs `act` if the body and the phase are right, and responds with the teacher's view. */
  const step =
    <Body>(phases: readonly (ShopsView['phase'] | undefined)[], schema: z.ZodMiniType<Body>, act: (body: Body) => unknown) =>
    async (c: Context<Env>): Promise<Response> => {
      const given: unknown = (await c.req.text()) === '' ? {} : await c.req.json().catch(() => undefined);
      const body = take(schema, given, 'body');
      if (!body.ok) return c.json({ error: problemText(body.refusal) }, 400);
      const { phase } = activity;
      if (!phases.includes(phase))
        return c.json({ error: phase ? `this isn't possible in the activity's ${phase} phase` : "the activity isn't running" }, 409);
      await act(body.value as Body);
      return c.json(activity.view() ?? {});
    };
  const settled = ['prepare', 'failure', 'result', 'interrupted'] as const;
  const empty = z.object({});
  return new Hono<Env>()
    .post('/start', step([undefined, ...settled], startRequest, ({ round, rehearsal }) => activity.start(round, rehearsal)))
    .post('/fail', step(['prepare'], failRequest, ({ node }) => activity.fail(node)))
    .post('/skip', step(['failure', 'result'], empty, () => activity.skip()))
    .post('/again', step(['failure', 'result'], empty, () => activity.again()))
    .post('/end', step(settled, empty, () => activity.end()))
    .get('/history', (c) => {
      const sender = senderOf(c);
      return c.json({ moments: activity.history(sender.role === 'student' ? sender.id : undefined) });
    });
}
