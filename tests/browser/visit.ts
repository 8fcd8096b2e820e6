// Opens the page without a test runner, so that scripts can do it too.
import type { Browser, BrowserContext, Page } from 'playwright-core';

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
    localStorage['kubeglass.settings'] ??= JSON.stringify({ instruments: true });
  } catch {
    // Storage that is forbidden is a test of its own.
  }
}

const locales = { en: 'en-US', ko: 'ko-KR' };

/** The caller closes it. */
export function newContext(browser: Browser, view: Partial<View>): Promise<BrowserContext> {
  return browser.newContext({
    viewport: view.size ?? desktop,
    colorScheme: view.theme ?? 'light',
    locale: locales[view.language ?? 'en'],
    reducedMotion: view.reducedMotion === true ? 'reduce' : 'no-preference',
    hasTouch: view.touch ?? false,
    serviceWorkers: view.offline === true ? 'allow' : 'block',
  });
}

export async function visit(context: BrowserContext, view: Partial<View>, url: string): Promise<Visit> {
  if (view.first !== true) await context.addInitScript(opensWorkbench);
  const page = await context.newPage();
  const complaints = listenTo(page, new URL(url).host);
  await view.before?.(page);
  await page.goto(url);
  return { page, context, complaints };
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
