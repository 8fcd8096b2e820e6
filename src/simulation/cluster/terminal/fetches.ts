import type { FetchedCommand, FetchProblem } from '../../../protocol/commands/commands.ts';
import {
  FETCH_TIMEOUT_MS,
  isLoopback,
  MAX_FETCH_BYTES,
  sourceUrlOf,
  TOO_MANY_REQUESTS,
} from '../../../protocol/commands/fetch.ts';
import type { Topology } from '../../../protocol/scenarios/topology.ts';
import type { Download } from '../../contracts/downloads.ts';
import { type Engine, Future, type Process } from '../../engine/index.ts';
import { isPublicName } from '../../outside/internet/names.ts';
import { publishedManifest } from '../kubectl/published-manifests.ts';

const INSTEAD = 'Download the file yourself and drop it on the terminal, or paste its text into a file with vi.';
const NOT_PUBLIC =
  'Kubeglass fetches only URLs with a public host name and no password. For a server in the cluster, run: curl URL | kubectl apply -f -';

const explanations: Readonly<Record<FetchProblem, (host: string, status?: number) => string>> = {
  declined: (host) => `Fetching from ${host} was canceled. To fetch the file, run the command again and allow it.`,
  blocked: (host) =>
    `The browser couldn't read from ${host}. Either the host can't be reached, or it doesn't let other sites read its files (CORS).\n${INSTEAD}`,
  redirect: (host) =>
    `${host} redirects to another address, which you haven't allowed. Open the URL in a browser tab, and use the address that it ends at.`,
  status: (host, status) =>
    status === TOO_MANY_REQUESTS
      ? `${host} is limiting requests from your network. Try again in a few minutes.`
      : `${host} didn't return the file. Check the URL, and that the file is public.`,
  large: () =>
    `The file is larger than ${MAX_FETCH_BYTES / 1_048_576} MB. Copy the part that you need into a file with vi.`,
  binary: () => "The file isn't UTF-8 text. Kubeglass can't fetch archives or programs, so use the URL of a text file.",
  timeout: (host) => `${host} didn't send the file within ${FETCH_TIMEOUT_MS / 1_000} seconds. Try again.\n${INSTEAD}`,
  rejected: () => "The file doesn't fit in this session, or its brackets are nested too deeply. Try a new session.",
};

const hostOf = (url: string): string => url.split(/[/:?]/)[3];

/**
 * The files that one terminal's commands are waiting for. The simulation never fetches: it asks the page with an
 * output record, and the page answers with a logged command, so a replay finds the text in the log.
 * Differs: the terminal fetches only text of up to 4 MB, with a plain GET request from the browser, and doesn't
 * follow redirects. It sends no headers or credentials, and the host must allow cross-origin requests.
 */
export class Fetches {
  /** Whether the last input came from a page, which can ask the user and fetch. */
  hasPage = false;
  private count = 0;
  private readonly waiting = new Map<Future<FetchedCommand>, string>();
  private readonly topology: Topology;
  private readonly show: (kind: 'fetch' | 'fetch-closed', url: string, fetch: number) => void;

  constructor(topology: Topology, show: Fetches['show']) {
    this.topology = topology;
    this.show = show;
  }

  /** Returns a built-in file at once. For any other URL, waits for the page's answer. */
  *download(url: string, engine: Engine): Process<Download> {
    const source = sourceUrlOf(url);
    if (source === undefined) return { error: NOT_PUBLIC };
    const builtIn = publishedManifest(source, engine, this.topology);
    if (builtIn) return builtIn;
    const host = hostOf(source);
    if (!isPublicName(host) && !isLoopback(host)) return { error: NOT_PUBLIC };
    if (!this.hasPage)
      return { error: "Only commands that you type in the page's terminal can fetch a URL. Use a local file instead." };
    const { text, problem = 'blocked', status } = yield* this.ask(source);
    if (text !== undefined) return { text };
    return { error: explanations[problem](host, status), ...(status === undefined ? {} : { status }) };
  }

  private *ask(url: string): Process<FetchedCommand> {
    const answer = new Future<FetchedCommand>();
    const number = ++this.count;
    this.waiting.set(answer, url);
    this.show('fetch', url, number);
    try {
      return yield* answer.wait();
    } finally {
      this.waiting.delete(answer);
      this.show('fetch-closed', url, number);
    }
  }

  /** Passes the page's answer to every command that waits for its URL. Returns false if there is none. */
  answer(command: FetchedCommand): boolean {
    const answers = [...this.waiting].filter(([, url]) => url === command.url);
    for (const [answer] of answers) answer.resolve(command);
    return answers.length > 0;
  }
}
