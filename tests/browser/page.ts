import type { Browser, BrowserContext, Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { dist } from '../../scripts/fresh-build.mjs';
import { serveFolder } from '../../src/hosts/node/static-server.ts';
import { launchBrowser, sharedBrowser } from './shared-browser.ts';

export interface View {
  /** In CSS pixels. */
  readonly size: { readonly width: number; readonly height: number };
  readonly theme: 'light' | 'dark';
  readonly language: 'en' | 'ko';
  readonly reducedMotion?: boolean;
  readonly touch?: boolean;
  /** Somebody who has never been here: the page opens as it does for newcomers. */
  readonly first?: boolean;
  /** Lets the page keep itself for times without a network; elsewhere that would only cost time. */
  readonly offline?: boolean;
  /** Runs before the page loads, for example to add routes. */
  readonly before?: (page: Page) => Promise<unknown>;
}

export const desktop = { width: 1440, height: 900 };
export const phone = { width: 390, height: 844 };

/** Runs in the page before its own scripts. */
function opensWorkbench(): void {
  try {
    localStorage['kubeglass.settings'] ??= JSON.stringify({ instruments: true, opensViews: false });
  } catch {
    // Storage that is forbidden is a test of its own.
  }
}

const locales = { en: 'en-US', ko: 'ko-KR' };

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
    const context = await this.browser.newContext({
      viewport: view.size ?? desktop,
      colorScheme: view.theme ?? 'light',
      locale: locales[view.language ?? 'en'],
      reducedMotion: view.reducedMotion === true ? 'reduce' : 'no-preference',
      hasTouch: view.touch ?? false,
      serviceWorkers: view.offline === true ? 'allow' : 'block',
    });
    onTestFinished(() => context.close());
    if (view.first !== true) await context.addInitScript(opensWorkbench);
    const page = await context.newPage();
    const complaints = listenTo(page, new URL(this.address).host);
    await view.before?.(page);
    await page.goto(this.address + hash);
    return { page, context, complaints };
  }
}

export interface Visit {
  readonly page: Page;
  readonly context: BrowserContext;
  /** Console errors and warnings, uncaught errors, failed loads, requests to any other host: to be empty at the end of every test. */
  readonly complaints: readonly string[];
}

function listenTo(page: Page, host: string): string[] {
  const complaints: string[] = [];
  page.on('console', (message) => {
    if (message.text().startsWith('Service Worker registration blocked by Playwright')) return;
    if (message.type() === 'error' || message.type() === 'warning')
      complaints.push(`console ${message.type()}: ${message.text()}`);
  });
  page.on('pageerror', (error) => complaints.push(`uncaught: ${error.message}`));
  page.on('response', (response) => {
    if (response.status() >= 400) complaints.push(`${response.status()}: ${response.url()}`);
  });
  page.on('request', (request) => {
    const url = new URL(request.url());
    if (url.protocol.startsWith('http') && url.host !== host)
      complaints.push(`request to another host: ${request.url()}`);
  });
  page.on('websocket', (socket) => complaints.push(`websocket: ${socket.url()}`));
  return complaints;
}
