const RETRY_MS = 1_000;
const POLLS_PATH = 'kubeglass/v1/polls';

export const randomId = (): string =>
  [...crypto.getRandomValues(new Uint8Array(12))].map((byte) => byte.toString(16).padStart(2, '0')).join('');

/**
 * Sends a voter's answer and resolves to whether it was counted. While the server is rate limiting, which happens to a
 * large class behind one address, it retries until `signal` is aborted.
 */
export async function sendAnswer(poll: string, voter: string, choice: number, signal: AbortSignal): Promise<boolean> {
  const request = { method: 'PUT', body: JSON.stringify({ choice }), signal };
  while (!signal.aborted) {
    const response = await fetch(`${POLLS_PATH}/${poll}/answers/${voter}`, request).catch(() => undefined);
    if (response?.status !== 429) return response?.ok === true;
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS * (1 + Math.random())));
  }
  return false;
}
