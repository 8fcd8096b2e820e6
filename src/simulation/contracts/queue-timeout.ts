/** An application with a behavior responds with a 503 when a request has waited this long for a CPU, in virtual µs. */
export const MAX_QUEUE_US = 2_000_000;

/** Whether a response is that 503. It's reported as a timeout, because it isn't an error of the app. */
export const isQueueTimeout = ({
  status,
  tookUs = 0,
}: {
  readonly status?: number | undefined;
  readonly tookUs?: number | undefined;
}): boolean => status === 503 && tookUs >= MAX_QUEUE_US;
