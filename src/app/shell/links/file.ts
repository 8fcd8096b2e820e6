import { sourceUrlOf, TOO_MANY_REQUESTS } from '../../../protocol/commands/fetch.ts';
import { readScenarioText } from '../../../protocol/scenarios/scenario-text.ts';
import { MAX_FILE_BYTES, type SessionFile } from '../../../protocol/index.ts';
import { store } from '../../state/index.ts';
import { lazyModule } from '../../ui/lazy.tsx';

const fileTexts = lazyModule(() => import('../../panels/files/file-text.ts'));
const remoteFile = lazyModule(() => import('./remote-file.tsx'));

/** With `dismissed`, the user has declined or has already seen an error. */
type LinkedFileProblem = 'elsewhere' | 'missing' | 'busy' | 'broken' | 'dismissed';

export const refuseFile = (problem: LinkedFileProblem, name: string): undefined =>
  problem === 'dismissed'
    ? undefined
    : void store().tell({ tone: 'error', key: `link-file.${problem}`, params: { name } });

/** Many hosts return their index page for a missing file. */
export const isIndexPage = (text: string): boolean => /^\s*<!doctype html/i.test(text);

/**
 * Requests a file by a URL, which may be relative to the page. Another host is contacted only after the user allows it,
 * or if the caller passes `isAllowed` because the user just did.
 */
export async function fetchLinkedFile(name: string, isAllowed = false): Promise<Response | LinkedFileProblem> {
  const here = location.href.replace(/#.*$/, '');
  const url = URL.canParse(name, here) ? new URL(name, here) : undefined;
  if (url?.origin !== location.origin) return fetchRemoteFile(url && sourceUrlOf(url.href), isAllowed);
  const response = await fetch(url).catch(() => undefined);
  if (response?.status === TOO_MANY_REQUESTS) return 'busy';
  return response?.ok ? response : 'missing';
}

async function fetchRemoteFile(url: string | undefined, isAllowed: boolean): Promise<Response | LinkedFileProblem> {
  if (url === undefined) return 'elsewhere';
  const { askAndFetch, fetchText } = await remoteFile.load();
  const result = isAllowed ? await fetchText(url) : { text: await askAndFetch(url) };
  return 'text' in result && result.text !== undefined ? new Response(result.text) : 'dismissed';
}

/**
 * Fetches a session or scenario file by a URL, or by a relative path such as `lessons/monday.yaml`. This keeps links
 * short for long sessions. On failure, shows a notice and returns undefined.
 */
export async function sessionAt(name: string): Promise<SessionFile | undefined> {
  const [response, { fileText, notTextMessage }] = await Promise.all([fetchLinkedFile(name), fileTexts.load()]);
  if (typeof response === 'string') return refuseFile(response, name);
  const { text, problem } = await fileText(response);
  if (isIndexPage(text)) return refuseFile('missing', name);
  if (problem)
    return void store().tell({ tone: 'error', key: 'refused', params: { message: notTextMessage(problem, name) } });
  if (text.length > MAX_FILE_BYTES) return refuseFile('broken', name);
  const { session, unknown } = readScenarioText(text, { seed: name });
  if (!session) return refuseFile('broken', name);
  if (unknown) store().showSessionNotice({ about: 'unknown-fields', fields: unknown.map(({ field }) => field) });
  return session;
}
