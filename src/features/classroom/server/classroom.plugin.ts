import { Hono } from 'hono';
import type { AccessControl, PluginContext, PluginStorage, ServerHooks, ServerPlugin } from '../../../hosts/node/plugin.ts';
import { MAX_STUDENT_BYTES } from './allowance.ts';
import { Announcer } from './announcer.ts';
import { studentApiLimits } from './api-limits.ts';
import { Classroom } from './classroom.ts';
import { adoptSlides, deckRoutes } from './deck.ts';
import { classRefusal } from './gate.ts';
import { type Env, memberOf } from './member.ts';
import { isAnswer, pollRoutes, Polls } from './polls.ts';
import { classRoutes } from './routes.ts';
import { ClassSeat } from './seat.ts';
import { ShopActivity } from './shops/activity.ts';
import { shopRoutes } from './shops/routes.ts';
import { ClassStore, newKey } from './state.ts';

const STORAGE_PREFIX = 'class.';

function storeIn(storage: PluginStorage | undefined): ClassStore {
  const store = new ClassStore(storage?.read(STORAGE_PREFIX));
  storage?.write(STORAGE_PREFIX, store.state, { sync: false });
  // An action is synced together with the student's command.
  store.subscribe((changes) => storage?.write(STORAGE_PREFIX, changes, { sync: changes.actions === undefined }));
  return store;
}

const accessTo = (classroom: Classroom, token: string): AccessControl => ({
  token,
  maxBodyBytes: MAX_STUDENT_BYTES,
  identify: (key) => classroom.identify(key),
  refusal: (incoming, isApi) => classRefusal(classroom, incoming, isApi),
  seatFor(incoming) {
    const seat = new ClassSeat(classroom, memberOf(incoming));
    return seat.allowance && seat.allowance.pages >= seat.allowance.maxPages ? undefined : seat;
  },
});

const greeting = (token: string, code: string, url: string, outsideUrl: string | undefined): string[] => [
  `Teacher's link (keep it secret): ${url}/?token=${encodeURIComponent(token)}`,
  `Students open ${outsideUrl ?? url}/ and enter the join code ${code}`,
  ...(outsideUrl ? [] : ['Only this machine can connect. To let students in, start with --host 0.0.0.0.']),
];

/** Serves slides and polls, and with `--class` also lets students join. */
export function serveClass({ serverHost, options, pki }: PluginContext, store: ClassStore): ServerHooks {
  if (store.state.slides.length === 0) adoptSlides(store, options.session.bookmarks);
  // Someone who replaces a leaked token must not get it back by leaving out --token later.
  if (options.token !== undefined && options.token !== store.state.token) store.update({ token: newKey() });
  const classroom = options.class ? new Classroom(serverHost, store) : undefined;
  const announcer = new Announcer(store, classroom);
  const polls = new Polls(undefined, store);
  const routes = new Hono<Env>()
    .route('/polls', pollRoutes(polls, classroom !== undefined))
    .route('/deck', deckRoutes(store));
  const hooks: ServerHooks = {
    routes,
    allowsWrite: ({ method, url }) => isAnswer(method, url),
    onSession: ({ bookmarks }) => adoptSlides(store, bookmarks),
    onConnect: (page) => announcer.connected(page),
    onDisconnect: (page) => announcer.disconnected(page),
  };
  if (!classroom) return hooks;
  const token = options.token ?? store.state.token;
  serverHost.limits = studentApiLimits(serverHost, classroom);
  const activity = new ShopActivity(serverHost, classroom, polls);
  classroom.shopsOf = (student) => activity.view(student);
  activity.onChange = () => announcer.sendSoon('teacher', 'student');
  classroom.returns.onChange = () => announcer.sendSoon('teacher');
  routes.route('/class', classRoutes(classroom, pki).route('/shops', shopRoutes(activity)));
  return {
    ...hooks,
    access: accessTo(classroom, token),
    greeting: (url, outsideUrl) => greeting(token, store.state.code, url, outsideUrl),
    onReset: () => (classroom.setUpAll(), activity.afterReset()),
    onTurn: () => activity.update(),
    onHang: (report) => classroom.afterHang(report),
  };
}

export const plugin: ServerPlugin = (context) => serveClass(context, storeIn(context.storage));
