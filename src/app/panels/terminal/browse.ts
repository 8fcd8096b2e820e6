import { BROWSER, type OutputRecord } from '../../../protocol/index.ts';
import { raisePane, store } from '../../state/index.ts';
import { hasRoomUnderStage } from '../../ui/breakpoints.ts';
import { newTab, openTabs, recordsOf, runningCommand, selectTab } from './tabs.ts';

/** The browser's requests are commands of a terminal that the page doesn't show, so they're in the log. */
const LAUNCHER = 'browser';

/** Shows the Browser tab and loads an address in it. */
export function openInBrowser(address: string): void {
  const { change } = store().settings.getState();
  change({ drawerOpen: true, drawerPanel: 'terminal' });
  if (!hasRoomUnderStage()) change({ columnCollapsed: false });
  raisePane('drawer');
  selectTab(BROWSER);
  const url = address.trim().replace(/['\p{Cc}]/gu, (one) => (one === "'" ? '%27' : encodeURIComponent(one)));
  store().type(`open '${url}'\n`, undefined, LAUNCHER);
}

/** The local port that the `kubectl port-forward` running in a tab listens on. */
function forwardedPort(records: readonly OutputRecord[]): string | undefined {
  const output = records.slice(records.findLastIndex(({ kind }) => kind === 'prompt') + 1);
  return output.map(({ text }) => /^Forwarding from 127\.0\.0\.1:(\d+)/.exec(text)?.[1]).find(Boolean);
}

/**
 * Runs `kubectl port-forward` in a new tab, unless a tab already runs it, and opens the local port once it listens.
 * Returns false if no tab is free.
 */
export function forwardAndOpen(command: string, scheme: string): boolean {
  const { transcript } = store();
  const all = transcript.getState().records;
  const running = openTabs(all, [])
    .map((id) => recordsOf(all, id))
    .find((own) => runningCommand(own) === command);
  const listening = running && forwardedPort(running);
  if (listening) return (openInBrowser(`${scheme}://localhost:${listening}`), true);
  const id = newTab();
  if (id === undefined) return false;
  store().type(`${command}\n`, undefined, id);
  const stop = transcript.subscribe(({ records, opened }) => {
    const own = recordsOf(records, id);
    const port = forwardedPort(own);
    if (port === undefined && opened.includes(id) && !own.some(({ kind }) => kind === 'prompt')) return;
    stop();
    if (port !== undefined) openInBrowser(`${scheme}://localhost:${port}`);
  });
  return true;
}
