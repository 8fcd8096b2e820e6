import { createServer } from 'node:http';
import { getRequestListener } from '@hono/node-server';
import { listen } from './listen.ts';
import { staticRoutes } from './page.ts';

export interface StaticOptions {
  /** Default 0, which takes any free port. */
  readonly port?: number;
  /** Such as `/some/where/`. Default `/`. */
  readonly basePath?: string;
  /** The sites that may show the page in a frame, separated by spaces. */
  readonly framedBy?: string;
  /** A request for kubeglass.html waits for this. */
  readonly singleFileBuilt?: Promise<void>;
}

export interface StaticServer {
  readonly port: number;
  readonly close: () => Promise<void>;
}

/** Serves a built page on 127.0.0.1, for `npm start`, tests and benchmarks. Rejects as `listen` does. */
export async function serveFolder(
  folder: string,
  { port = 0, basePath, framedBy, singleFileBuilt }: StaticOptions = {},
): Promise<StaticServer> {
  const app = staticRoutes(folder, basePath, framedBy?.split(' '));
  const listener = getRequestListener(app.fetch, { overrideGlobalObjects: false });
  const server = createServer((request, response) => {
    const built = request.url?.endsWith('/kubeglass.html') && singleFileBuilt;
    void Promise.resolve(built).then(() => listener(request, response));
  });
  return {
    port: await listen(server, { host: '127.0.0.1', port }),
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}
