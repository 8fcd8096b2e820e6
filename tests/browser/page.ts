import type { Browser } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { dist } from '../../scripts/fresh-build.mjs';
import { serveFolder } from '../../src/hosts/node/static-server.ts';
import { launchBrowser, sharedBrowser } from './shared-browser.ts';
import { newContext, visit, type View, type Visit } from './visit.ts';

export { desktop, phone, type View, type Visit } from './visit.ts';

/** The built page on a server of its own, and a browser to look at it. One per test file; `close` it in `afterAll`. */
export class Kubeglass {
  readonly address: string;
  readonly browser: Browser;
  /** Closes this file's pages and server. */
  readonly close: () => Promise<void>;

  private constructor(address: string, browser: Browser, close: () => Promise<void>) {
    this.address = address;
    this.browser = browser;
    this.close = close;
  }

  static async launch(
    options: {
      readonly basePath?: string;
      readonly folder?: string;
      /** The host name in the page's URL. Any name but 127.0.0.1 makes an insecure context, like plain HTTP in a class. */
      readonly host?: string;
      readonly framedBy?: string;
    } = {},
  ): Promise<Kubeglass> {
    const { basePath = '/', host = '127.0.0.1' } = options;
    const server = await serveFolder(options.folder ?? dist, {
      basePath,
      ...(options.framedBy === undefined ? {} : { framedBy: options.framedBy }),
    });
    const separate = host !== '127.0.0.1';
    const browser = await (separate ? launchBrowser(`--host-resolver-rules=MAP ${host} 127.0.0.1`) : sharedBrowser());
    return new Kubeglass(`http://${host}:${server.port}${basePath}`, browser, async () => {
      await Promise.all(browser.contexts().map((context) => context.close()));
      if (separate) await browser.close();
      await server.close();
    });
  }

  /**
   * A page in a context of its own, of somebody who has the instruments open, with an empty cluster unless `hash` says otherwise. `complaints` fills as the page misbehaves. It is closed when the
   * test ends, however that was: every page left open goes on simulating and takes the next one's time.
   */
  async open(view: Partial<View> = {}, hash = '#start=empty'): Promise<Visit> {
    const context = await newContext(this.browser, view);
    onTestFinished(() => context.close());
    return visit(context, view, this.address + hash);
  }
}
