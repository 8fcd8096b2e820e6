/**
 * Tells of an element's size with the next frame, and whenever it changes; answers how to stop. React may run an effect while the browser tells others of
 * sizes, and an outer element that is observed from then on is reported as an error: so this begins between two such rounds.
 */
export function watchSize(element: Element, told: ResizeObserverCallback): () => void {
  const observer = new ResizeObserver(told);
  const frame = requestAnimationFrame(() => observer.observe(element));
  return () => {
    cancelAnimationFrame(frame);
    observer.disconnect();
  };
}
