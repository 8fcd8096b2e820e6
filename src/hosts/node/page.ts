import { existsSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { serveStatic } from '@hono/node-server/serve-static';
import { type Context, Hono, type MiddlewareHandler } from 'hono';

/** Tells the page that a server runs the cluster, and where to connect. Read by `main.tsx`. */
const SERVED = '<meta name="kubeglass-served" content="kubeglass/v1/viewer">';

/** A service worker that replaces the previous one, unregisters itself and reloads the pages it controlled. */
const FORGET = `self.addEventListener('install', () => self.skipWaiting());
self.addEventListener('activate', (event) => event.waitUntil(self.registration.unregister().then(() => self.clients.matchAll({ type: 'window' })).then((pages) => Promise.all(pages.map((page) => page.navigate(page.url))))));
`;

/**
 * Routes for the built page, if it exists. `framedBy` lists the origins that may frame it. `outside` is the name or
 * address that other machines use, which a page opened locally can't determine.
 */
export function pageRoutes(folder: string, framedBy: readonly string[] = [], outside?: string, isClass = false): Hono {
  const app = new Hono();
  const index = join(folder, 'index.html');
  if (!existsSync(index)) return app;
  const told =
    SERVED +
    (outside === undefined ? '' : `<meta name="kubeglass-outside" content="${outside}">`) +
    (isClass ? '<meta name="kubeglass-class" content="on">' : '');
  const page = (c: Context): Response =>
    c.html(readFileSync(index, 'utf8').replace(/<script|<\/head>/, (tag) => told + tag));
  app.use(pageHeaders(frameAncestors(framedBy)));
  // A previously installed service worker would show its cached page instead of this cluster's.
  app.get('/service-worker.js', (c) => c.body(FORGET, 200, { 'content-type': 'text/javascript; charset=utf-8' }));
  app.get('/', page);
  app.get('/index.html', page);
  app.get('/*', addTrailingSlash(folder), files(folder));
  return app;
}

/** The built page as a static host serves it, without a cluster behind it. `basePath` begins and ends with a slash. */
export function staticRoutes(folder: string, basePath = '/', framedBy: readonly string[] = []): Hono {
  const app = new Hono();
  // Workers get their policy from the header, not from the page's <meta> element.
  // An article's live figure is the page in a frame.
  app.use(
    pageHeaders(`${statedPolicy(folder)}; frame-src 'self'; ${frameAncestors([...new Set(["'self'", ...framedBy])])}`),
  );
  if (basePath !== '/') app.get(basePath.slice(0, -1), (c) => c.redirect(basePath, 308));
  app.get(`${basePath}*`, addTrailingSlash(folder, basePath), files(folder, basePath));
  return app;
}

/** Redirects `lessons/ID` to `lessons/ID/`, because the links in that page are relative to its folder. */
const addTrailingSlash =
  (folder: string, basePath = '/'): MiddlewareHandler =>
  async (c, next) => {
    const path = c.req.path.slice(basePath.length);
    const isFolder = /^[\w-]+(\/[\w-]+)*$/.test(path) && existsSync(join(folder, path, 'index.html'));
    return isFolder ? c.redirect(`${basePath}${path}/${new URL(c.req.url).search}`, 308) : next();
  };

const files = (folder: string, basePath = '/'): MiddlewareHandler =>
  serveStatic({
    root: relative(process.cwd(), folder) || '.',
    rewriteRequestPath: (path) => path.slice(basePath.length - 1),
  });

const pageHeaders =
  (policy: string): MiddlewareHandler =>
  async (c, next) => {
    await next();
    // The names of assets contain a hash of their contents.
    const isImmutable = c.res.ok && /\/assets\/[^/]+$/.test(c.req.path);
    c.header('cache-control', isImmutable ? 'public, max-age=31536000, immutable' : 'no-cache');
    c.header('x-content-type-options', 'nosniff');
    // The policy below would block this file's inline script.
    if (c.req.path.endsWith('/kubeglass.html')) c.header('content-disposition', 'attachment');
    c.header('referrer-policy', 'no-referrer');
    c.header('content-security-policy', policy);
  };

const frameAncestors = (sites: readonly string[]): string =>
  `frame-ancestors ${sites.length > 0 ? sites.join(' ') : "'none'"}`;

/** The Content Security Policy that the build writes into index.html. */
function statedPolicy(folder: string): string {
  const index = join(folder, 'index.html');
  const html = existsSync(index) ? readFileSync(index, 'utf8') : '';
  const stated = /http-equiv="Content-Security-Policy" content="([^"]+)"/.exec(html)?.[1];
  return stated?.replaceAll('&#39;', "'") ?? "default-src 'self'";
}
