import { useEffect, useState } from 'react';
import type { PollView } from '../../../../protocol/host/class.ts';
import { askServer } from '../server-request.ts';

const REPEAT_MS = 2_000;

/**
 * What the server tells a voter about a poll. It's fetched again when `version` changes. A page that has no version,
 * because the server tells it nothing, keeps asking.
 */
export function usePollView(id: string | undefined, version?: string): PollView | undefined {
  const [fetched, setFetched] = useState<{ readonly id: string; readonly view: PollView }>();
  useEffect(() => {
    if (id === undefined) return undefined;
    let isWanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const load = async (): Promise<void> => {
      const { ok, status, body } = await askServer('GET', `polls/${id}`);
      if (!isWanted || status === 404) return;
      if (ok) setFetched({ id, view: body as PollView });
      if (!ok || version === undefined) timer = setTimeout(() => void load(), REPEAT_MS);
    };
    void load();
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [id, version]);
  return fetched?.id === id ? fetched?.view : undefined;
}
