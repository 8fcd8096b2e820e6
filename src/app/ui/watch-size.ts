/**
 * Reports an element's size on the next frame and whenever it changes. Returns a function that stops observing.
 * Observing starts in the next frame because React may run an effect during ResizeObserver callbacks, and observing an
 * outer element at that point causes a ResizeObserver loop error.
 */
export function watchSize(element: Element, told: ResizeObserverCallback): () => void {
  const observer = new ResizeObserver(told);
  const frame = requestAnimationFrame(() => observer.observe(element));
  return () => {
    cancelAnimationFrame(frame);
    observer.disconnect();
  };
}

/**
 * Like `watchSize`, but calls back one frame later. Use it if the callback can resize an observed element, which inside
 * an observer's callback causes a ResizeObserver loop error.
 */
export function afterResize(element: Element, callback: () => void): () => void {
  let frame = 0;
  const stop = watchSize(element, () => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(callback);
  });
  return () => {
    cancelAnimationFrame(frame);
    stop();
  };
}
