import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { ComponentDetails } from '../../../../protocol/index.ts';
import { detailsOf, store } from '../../../state/index.ts';

/** The minimum time between requests. A component can change with every message, which is too fast to read. */
const PAUSE_MS = 250;

/**
 * Fetches a component's details, and again when its record changes. Returns undefined until the first response, and
 * null if it has no details.
 */
export function useDetails<
  Component extends keyof ComponentDetails,
  Topic extends keyof ComponentDetails[Component] & string,
>(component: Component, actor: string, topic: Topic): ComponentDetails[Component][Topic] | null | undefined {
  const [details, setDetails] = useState<ComponentDetails[Component][Topic] | null>();
  const record = useStore(store().world.cell('actors', actor));
  const askedMs = useRef(-Infinity);
  useEffect(() => {
    let wanted = true;
    const ask = (): void => {
      askedMs.current = performance.now();
      detailsOf(store().session, component, actor, topic)
        .then((answer) => wanted && setDetails(answer))
        // The host closed before it responded. The next host's record triggers a new request.
        .catch(() => wanted && setDetails(null));
    };
    const timer = setTimeout(ask, Math.max(0, askedMs.current + PAUSE_MS - performance.now()));
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [component, actor, topic, record]);
  return details;
}
