import { limitMessage } from '../../apimachinery/limit-error.ts';
import type { CallChain, PacketAnswer, PacketRequest } from '../../contracts/programs.ts';
import type { Engine, Process } from '../../engine/index.ts';

const MAX_HTTP_CALLS = 1_000;
/** Calls on one machine share a stack. A cycle must end before that overflows, which differs between browsers. */
const MAX_DEPTH = 20;
const LOOP_DETECTED = 508;

/** The chain of the request whose handler is running. It's unset again whenever that handler waits. */
const running = new WeakMap<Engine, CallChain | undefined>();

function within<T>(engine: Engine, chain: CallChain, run: () => T): T {
  const outer = running.get(engine);
  running.set(engine, chain);
  try {
    return run();
  } finally {
    running.set(engine, outer);
  }
}

/** Counts a packet that a container sends. Returns its chain, which is undefined outside a request's handler. */
export function countCall(engine: Engine, { protocol }: PacketRequest): CallChain | undefined {
  const current = running.get(engine);
  if (!current || protocol === 'UDP') return undefined;
  const { depth, total } = current;
  if (depth >= MAX_DEPTH)
    total.refusal ??= limitMessage('the calls are nested too deeply, or form a cycle', `${MAX_DEPTH} levels`);
  if (protocol === 'HTTP' && ++total.calls > MAX_HTTP_CALLS)
    total.refusal ??= limitMessage('one request causes too many calls', `${MAX_HTTP_CALLS} HTTP calls`);
  return { depth: depth + 1, total };
}

/** The answer to every request of a chain that has passed a limit. Undefined for any other. */
export function refusalOf({ protocol }: PacketRequest, chain: CallChain | undefined): PacketAnswer | undefined {
  const refusal = chain?.total.refusal;
  if (refusal === undefined) return undefined;
  if (protocol !== 'HTTP') return { outcome: 'refused' };
  return { outcome: 'open', http: { status: LOOP_DETECTED, body: `${refusal}\n`, notes: [refusal] } };
}

type Answering = PacketAnswer | Process<PacketAnswer>;

/** Runs a server's handler so that its calls count toward the limits of the packet's chain. */
export function limitCalls(engine: Engine, packet: PacketRequest, handle: () => Answering): Answering {
  const chain = packet.chain ?? { depth: 0, total: { calls: 0 } };
  const answered = within(engine, chain, handle);
  return 'next' in answered ? stepWithin(engine, chain, packet, answered) : unlessRefused(answered, packet, chain);
}

function unlessRefused(answer: PacketAnswer, packet: PacketRequest, chain: CallChain): PacketAnswer {
  const refusal = refusalOf(packet, chain);
  return refusal ? { ...answer, ...refusal } : answer;
}

function* stepWithin(
  engine: Engine,
  chain: CallChain,
  packet: PacketRequest,
  handler: Process<PacketAnswer>,
): Process<PacketAnswer> {
  let input: unknown;
  const next = () => handler.next(input);
  try {
    for (;;) {
      const step = within(engine, chain, next);
      if (step.done) return unlessRefused(step.value, packet, chain);
      input = yield step.value;
    }
  } finally {
    handler.return({ outcome: 'refused' });
  }
}
