import type { ILinkProvider, Terminal } from '@xterm/xterm';
import { openInBrowser } from './browse.ts';

/** A URL, or a local address with a port, as `kubectl port-forward` and `kubectl proxy` print it. */
const ADDRESS = /https?:\/\/[^\s"'<>`]*[\w/=]|\b(?:localhost|127\.0\.0\.1):\d+(?:\/(?:[^\s"'<>`]*[\w/=])?)?/g;
/** Hosts in or near the cluster. Others, such as documentation links in messages, aren't in the simulation. */
const LOCAL =
  /^(https?:\/\/)?([\d.]+|[\w-]+|[\w.-]+\.(?:nip\.io|sslip\.io|example|test|local)|[\w.-]+(?=:\d))([:/?]|$)(?!\/)/;

/** The addresses in a line of output that the browser can open, with their offsets. */
export const addressesIn = (line: string): { readonly text: string; readonly index: number }[] =>
  [...line.matchAll(ADDRESS)].filter(([text]) => LOCAL.test(text)).map(({ 0: text, index }) => ({ text, index }));

/** Turns addresses in the output into links that open the Browser tab. */
export function addressLinks(terminal: Terminal): ILinkProvider {
  return {
    provideLinks(row, callback) {
      const buffer = terminal.buffer.active;
      // An address may continue on the next row.
      let first = row - 1;
      while (first > 0 && buffer.getLine(first)?.isWrapped) first--;
      let line = '';
      const starts: number[] = [];
      for (let y = first; y === first || buffer.getLine(y)?.isWrapped; y++) {
        starts.push(line.length);
        line += buffer.getLine(y)?.translateToString(true) ?? '';
      }
      const cell = (at: number) => {
        const index = starts.findLastIndex((start) => start <= at);
        return { x: at - starts[index]! + 1, y: first + index + 1 };
      };
      const links = addressesIn(line).map(({ text, index }) => ({
        text,
        range: { start: cell(index), end: cell(index + text.length - 1) },
        activate: () => openInBrowser(text),
      }));
      callback(links.length === 0 ? undefined : links);
    },
  };
}
