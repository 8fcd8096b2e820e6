import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { serveStatic } from '@hono/node-server/serve-static';
import { type Context, Hono } from 'hono';

/** What tells the page that it is served by a cluster and where to watch it; looked for by `main.tsx`. */
const SERVED = '<meta name="kubeglass-served" content="kubeglass/v1/viewer">';

/** A service worker that takes back the one before, and loads the pages anew that it answered. */
const FORGET = `self.addEventListener('install', () => self.skipWaiting());
self.addEventListener('activate', (event) => event.waitUntil(self.registration.unregister().then(() => self.clients.matchAll({ type: 'window' })).then((pages) => Promise.all(pages.map((page) => page.navigate(page.url))))));
`;

/**
 * The built page. Empty when there is none. `framedBy`: sites whose pages may show it in a frame; `outside`: the name or address by which other machines
 * find it, which a page that was opened on this one cannot know.
 */
export function pageRoutes(folder: string, framedBy: readonly string[] = [], outside?: string): Hono {
  const app = new Hono();
  const index = join(folder, 'index.html');
  if (!existsSync(index)) return app;
  const told = outside === undefined ? SERVED : `${SERVED}<meta name="kubeglass-outside" content="${outside}">`;
  const page = (c: Context): Response =>
    c.html(
      readFileSync(index, 'utf8').replace(/<script|<\/head>/, (tag) => told + tag),
      200,
      { 'cache-control': 'no-cache' },
    );
  app.use(async (c, next) => {
    await next();
    c.header('x-content-type-options', 'nosniff');
    c.header('referrer-policy', 'no-referrer');
    c.header('content-security-policy', `frame-ancestors ${framedBy.length > 0 ? framedBy.join(' ') : "'none'"}`);
  });
  // A page that this browser kept from another time would be shown instead of this cluster's.
  app.get('/service-worker.js', (c) =>
    c.body(FORGET, 200, { 'content-type': 'text/javascript; charset=utf-8', 'cache-control': 'no-cache' }),
  );
  app.get('/', page);
  app.get('/index.html', page);
  app.get(
    '/*',
    serveStatic({
      root: relative(process.cwd(), folder) || '.',
      onFound: (path, c) =>
        void (path.includes('/assets/') && c.header('cache-control', 'public, max-age=31536000, immutable')),
    }),
  );
  return app;
}
