import { useEffect, useState } from 'react';
import { serverTag } from '../../../app/ui/server-tags.ts';
import { isSingleFile } from '../../../app/ui/single-file.ts';

interface Host {
  /** The sites that may frame this page, or undefined if all may. */
  readonly sites: readonly string[] | undefined;
  /** Whether `notes.html` and `stage.js` are next to this page. */
  readonly hasWholeSite: boolean;
}

async function headersOf(path: string): Promise<Headers | undefined> {
  if (location.protocol === 'file:') return undefined;
  const response = await fetch(path, { method: 'HEAD', signal: AbortSignal.timeout(3_000) }).catch(() => undefined);
  return response?.ok ? response.headers : undefined;
}

export async function askHost(): Promise<Host> {
  const [page, notes, script] = await Promise.all([location.pathname, 'notes.html', 'stage.js'].map(headersOf));
  const legacy = { deny: '', sameorigin: "'self'" }[page?.get('x-frame-options')?.toLowerCase() ?? ''];
  const list = /frame-ancestors([^;,]*)/i.exec(page?.get('content-security-policy') ?? '')?.[1] ?? legacy;
  const sites = list?.replace("'self'", location.origin).replace("'none'", '').split(/\s+/).filter(Boolean);
  // Some hosts answer any path with a page, and a course may have its own notes.html.
  const hasWholeSite = !isSingleFile() || (!!notes && /javascript/.test(script?.get('content-type') ?? ''));
  return { sites: sites?.includes('*') ? undefined : sites, hasWholeSite };
}

/** What this page's own host has and allows. Undefined until it has answered. */
export function useHost(): Host | undefined {
  const [host, setHost] = useState<Host>();
  useEffect(() => void askHost().then(setHost), []);
  return host;
}

/** The key of the text that says how to make this page reachable from other devices. */
export const advice = (): 'listen' | 'uploadThis' | 'upload' =>
  serverTag('served') ? 'listen' : isSingleFile() ? 'uploadThis' : 'upload';
