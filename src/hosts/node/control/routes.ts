import type { IncomingMessage } from 'node:http';
import type { HttpBindings } from '@hono/node-server';
import { type Context, Hono } from 'hono';
import { bodyLimit } from 'hono/body-limit';
import { differenceLines } from '../../../protocol/sessions/differences.ts';
import { spansBetween, traceBetween } from '../../../simulation/cluster/trace/spans.ts';
import { unknownFields } from '../../../protocol/index.ts';
import { hasSecrets, isRestricted, SESSION_HAS_SECRETS } from '../auth/secret-access.ts';
import type { ServerHost } from '../server-host.ts';
import { studentOf } from '../auth/caller.ts';
import type { ServerHooks } from '../plugin.ts';
import { redactSpan } from '../viewers/redact.ts';
import { parseClockOrder } from './clock.ts';
import { parseFault } from './fault.ts';
import { parseStartOrder } from './start.ts';

/** The largest expected body is a session file. */
const MAX_BODY_BYTES = 32 * 1024 * 1024;
/** Students and guests send only names, votes and progress. */
const MAX_GUEST_BODY_BYTES = 16 * 1024;

const limitTo = (maxSize: number) =>
  bodyLimit({ maxSize, onError: (c) => c.json({ error: `the body is larger than ${maxSize} bytes` }, 413) });

/** The JSON control API for the clock, faults and traces. An invalid request gets a 400 with `{"error": "…"}`. */
export function controlRoutes(serverHost: ServerHost, hooks: readonly ServerHooks[]): Hono<{ Bindings: HttpBindings }> {
  const app = new Hono<{ Bindings: HttpBindings }>();
  const [large, small] = [limitTo(MAX_BODY_BYTES), limitTo(MAX_GUEST_BODY_BYTES)];
  const isGuest = (incoming: IncomingMessage): boolean => isRestricted(incoming) || studentOf(incoming) !== undefined;
  app.use((c, next) => (isGuest(c.env.incoming) ? small : large)(c, next));
  const hidesSecrets = (c: Context<{ Bindings: HttpBindings }>): boolean =>
    isRestricted(c.env.incoming) && hasSecrets(serverHost.run);
  app.get('/state', (c) => c.json(stateOf(serverHost)));
  app.post('/clock', (c) => setClock(serverHost, c));
  app.post('/faults', (c) => fault(serverHost, c));
  app.post('/start', (c) => start(serverHost, hooks, c));
  app.get('/trace', (c) => trace(serverHost, c, hidesSecrets(c)));
  for (const { routes } of hooks) if (routes) app.route('/', routes);
  app.get('/share', (c) =>
    hidesSecrets(c) ? c.json({ error: SESSION_HAS_SECRETS }, 403) : c.json(serverHost.run.signed()),
  );
  app.notFound((c) => c.json({ error: `${c.req.method} ${c.req.path}: no such route` }, 404));
  return app;
}

function stateOf(serverHost: ServerHost) {
  const { cluster } = serverHost.run;
  return {
    virtualTimeMs: serverHost.nowUs / 1000,
    speed: serverHost.speed,
    paused: serverHost.paused,
    nodes: cluster.objects('nodes').length,
    pods: cluster.objects('pods').length,
    stateHash: cluster.hash().state,
    revision: cluster.store.revision,
    lastChangeMs: serverHost.lastChangeUs / 1000,
  };
}

async function setClock(serverHost: ServerHost, c: Context): Promise<Response> {
  const order = parseClockOrder(await bodyOf(c));
  if (typeof order === 'string') return c.json({ error: order }, 400);
  if (order.speed !== undefined) serverHost.setSpeed(order.speed);
  if (order.paused === true) serverHost.pause();
  else if (order.paused === false && serverHost.paused) serverHost.play();
  const error =
    order.advanceMs === undefined ? undefined : await serverHost.advanceBy(Math.round(order.advanceMs * 1000));
  if (error !== undefined) return c.json({ error }, 500);
  serverHost.journal?.save();
  return c.json({ virtualTimeMs: serverHost.nowUs / 1000, speed: serverHost.speed, paused: serverHost.paused });
}

async function fault(serverHost: ServerHost, c: Context): Promise<Response> {
  const body = await bodyOf(c);
  const command = parseFault(body);
  if (typeof command === 'string') return c.json({ error: command }, 400);
  const { exitCode, stderr } = await serverHost.execute(command);
  if (exitCode !== 0) return c.json({ error: stderr }, 400);
  const unknown = unknownFields(body, command, '');
  return c.json({ virtualTimeMs: serverHost.nowUs / 1000, ...(unknown.length > 0 ? { unknown } : {}) });
}

/**
 * Replaces the cluster with a new one and runs it until it has settled. The body is `{nodes?, zones?, seed?}`, or
 * `{scenario}` with a scenario or session file.
 */
async function start(serverHost: ServerHost, hooks: readonly ServerHooks[], c: Context): Promise<Response> {
  const order = parseStartOrder(await bodyOf(c));
  if (typeof order === 'string') return c.json({ error: order }, 400);
  const { session, ...unknown } = order;
  for (const one of hooks) one.onSession?.(session);
  const warnings = await serverHost.restart(session);
  const { astrayUs, divergence } = serverHost.run;
  const astray = divergence && { arrivesElsewhereAtMs: astrayUs! / 1000, differences: differenceLines(divergence) };
  return c.json({
    virtualTimeMs: serverHost.nowUs / 1000,
    ...unknown,
    ...astray,
    ...(warnings.length > 0 ? { warnings } : {}),
  });
}

/**
 * Returns the retained messages and decisions between `from` and `to` (virtual ms), oldest first. `format=chrome`
 * selects the Trace Event Format.
 */
function trace(serverHost: ServerHost, c: Context, redacted: boolean): Response {
  const { from: first, to: last, format } = c.req.query();
  const [from, to] = [Number(first ?? 0) * 1000, Number(last ?? Infinity) * 1000];
  for (const [name, value] of [
    ['from', from],
    ['to', to],
  ] as const)
    if (Number.isNaN(value)) return c.json({ error: `${name}: must be a number of virtual milliseconds` }, 400);
  const { cluster } = serverHost.run;
  if (format === 'chrome') return c.json(traceBetween(cluster, from, to, redacted ? redactSpan : undefined));
  if (format !== undefined && format !== 'spans') return c.json({ error: 'format: must be spans or chrome' }, 400);
  const spans = spansBetween(cluster, from, to);
  return c.json({
    from: from / 1000,
    to: Number.isFinite(to) ? to / 1000 : serverHost.nowUs / 1000,
    hash: cluster.engine.trace.hash,
    spans: redacted ? spans.map(redactSpan) : spans,
  });
}

async function bodyOf(c: Context): Promise<unknown> {
  try {
    return await c.req.json();
  } catch {
    return undefined;
  }
}
