import { useEffect, useRef } from 'react';

/** Sets `aria-description` on the group around an element, because that is what gets focus. */
export function useDescription<E extends HTMLElement>(text: string) {
  const element = useRef<E>(null);
  useEffect(() => element.current?.closest('[role="group"]')?.setAttribute('aria-description', text), [text]);
  return element;
}
