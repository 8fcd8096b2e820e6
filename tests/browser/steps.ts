import type { Frame, Page } from 'playwright-core';

interface State {
  readonly virtualTimeMs: number;
  readonly nowMs: number;
  readonly playheadMs: number | null;
  readonly paused: boolean;
  readonly pods: number;
  readonly nodes: number;
  readonly branch: number;
  readonly seed: string;
  readonly ready: boolean;
  readonly stateHash: string;
}

interface Scripting {
  command(command: object): Promise<{ exitCode: number; stdout: string; stderr: string } | undefined>;
  state(): Promise<State>;
  when(predicate: (state: State) => boolean, options?: { timeoutMs?: number }): Promise<State>;
}

interface Shifted {
  readonly node: Node | null;
  readonly previousRect: DOMRectReadOnly;
  readonly currentRect: DOMRectReadOnly;
}

/** Not yet among the types of the DOM. */
interface LayoutShift {
  readonly hadRecentInput: boolean;
  readonly value: number;
  readonly sources: readonly Shifted[];
}

/** `window.kubeglass`: what is evaluated runs in the page. */
declare const kubeglass: Scripting;

/** Waits until the first world is on the screen. `nodes` includes the control plane's. */
export async function isReady(page: Page, nodes = 4): Promise<void> {
  await page
    .getByRole('region', { name: 'Stage' })
    .or(page.getByRole('region', { name: '스테이지' }))
    .first()
    .waitFor();
  await page.evaluate((count) => kubeglass.when((state) => state.ready && state.nodes === count), nodes);
}

/** Waits until a session of any size is on the screen. */
export const isLoaded = async (page: Page): Promise<void> =>
  void (await page.evaluate(() => kubeglass.when((now) => now.ready)));

/** Waits until a cluster of so many nodes is on the screen. */
export const nodesAre = async (page: Page, nodes: number): Promise<void> =>
  void (await page.evaluate((count) => kubeglass.when((now) => now.ready && now.nodes === count), nodes));

export const state = (page: Page | Frame): Promise<State> => page.evaluate(() => kubeglass.state());

export const command = (
  page: Page | Frame,
  what: object,
): Promise<{ exitCode: number; stdout: string; stderr: string } | undefined> =>
  page.evaluate((value) => kubeglass.command(value), what);

/** Lets the virtual clock run to a moment as fast as it can. */
export async function advanceTo(page: Page, virtualTimeMs: number): Promise<void> {
  const toUs = Math.round(virtualTimeMs * 1_000);
  await command(page, { type: 'advance', toUs });
  // A sum of milliseconds may be a hair more than the instant that it means.
  await page.evaluate((us) => kubeglass.when((now) => now.nowMs >= us / 1_000, { timeoutMs: 60_000 }), toUs);
}

/** What jumped since the page was opened though nobody had touched anything, as the browser's own measure has it: each with how much it counts. */
export const shifts = (page: Page): Promise<readonly string[]> =>
  page.evaluate(
    () =>
      new Promise<string[]>((resolve) => {
        const found: string[] = [];
        const describe = ({ node, previousRect: from, currentRect: to }: Shifted): string =>
          `${node?.nodeName} ${(node as Element | null)?.className ?? ''} from ${from.x},${from.y} to ${to.x},${to.y}`;
        const observer = new PerformanceObserver((list) => {
          for (const { hadRecentInput, value, sources } of list.getEntries() as unknown as LayoutShift[]) {
            if (!hadRecentInput && value > 0) found.push(`${value}: ${sources.map(describe).join('; ')}`);
          }
        });
        observer.observe({ type: 'layout-shift', buffered: true });
        setTimeout(() => resolve(found), 500);
      }),
  );

/** On a phone, opens the menu that has the rail's tabs and the top bar's buttons. Elsewhere they are in sight. */
export async function openMenu(page: Page): Promise<void> {
  await page.locator('.top-bar').waitFor({ state: 'attached' });
  const menu = page.locator('#phone-menu[aria-expanded="false"]');
  if (await menu.isVisible()) await menu.click();
}

/** Opens the manifest panel and applies what stands in it: the nginx Deployment of Kubernetes' documentation. */
export async function applyManifest(page: Page): Promise<void> {
  await page.getByRole('tab', { name: 'Manifest' }).click();
  await page.getByRole('textbox', { name: 'Manifest' }).waitFor();
  await page.getByRole('button', { name: 'Apply', exact: true }).click();
}

/** The buttons of the pods that run in a node's bay. */
export const podsOf = (page: Page, node: string) =>
  page.getByRole('group', { name: node, exact: true }).getByRole('button', { name: /^nginx-deployment-/ });
