import { bytesToHex, randomBytes } from '@noble/hashes/utils.js';

const RETRY_MS = 1_000;
const TIMEOUT_MS = 10_000;
const POLLS_PATH = 'kubeglass/v1/polls';

export const randomId = (): string => bytesToHex(randomBytes(12));

/** With `round`, the server refuses an answer that arrives during a later vote on the same question. */
interface Answer {
  readonly choice: number;
  readonly round?: number;
}

/** Answers are sent in order, so that the last tap is the one that counts. */
let queue: Promise<boolean | undefined> = Promise.resolve(undefined);
let latest: Answer | undefined;

/**
 * Sends a voter's answer and resolves to whether it was counted, or to undefined if a later one has replaced it. It
 * retries while the server can't be reached or is rate limiting, which happens to a large class behind one address.
 */
export function sendAnswer(poll: string, voter: string, answer: Answer): Promise<boolean | undefined> {
  latest = answer;
  return (queue = queue.then(() => deliver(`${POLLS_PATH}/${poll}/answers/${voter}`, answer)));
}

async function deliver(path: string, answer: Answer): Promise<boolean | undefined> {
  if (latest !== answer) return undefined;
  const request = { method: 'PUT', body: JSON.stringify(answer), signal: AbortSignal.timeout(TIMEOUT_MS) };
  const response = await fetch(path, request).catch(() => undefined);
  // A proxy answers 502 to 504 for a server that it can't reach.
  if (response && response.status !== 429 && response.status < 502) return latest === answer ? response.ok : undefined;
  await new Promise((resolve) => setTimeout(resolve, RETRY_MS * (1 + Math.random())));
  return deliver(path, answer);
}
