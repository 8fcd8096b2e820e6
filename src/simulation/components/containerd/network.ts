import type { PacketAnswer, PacketRequest, ProgramWait } from '../../contracts/programs.ts';
import { followed } from '../../linux/index.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';
import { type Process, withFields } from '../../engine/index.ts';
import { LOOPBACK } from '../../linux/routing.ts';
import { callsOf } from './calls.ts';
import { countCall, refusalOf } from './call-limit.ts';

type Waiting<T> = Generator<ProgramWait, T, unknown>;
type Answer = PacketAnswer | { readonly outcome: 'timeout' };

/** The network namespace of a container's processes, '' for the machine's own. */
export const networkOf = ({ sandbox: { status } }: ContainerRecord): string => (status.hostNetwork ? '' : status.id);

/**
 * Opens a connection from a container. `isCommand` is true for an exec'd command rather than the main program.
 * Differs: a client's timeout, such as `curl -m`, doesn't end its wait for a slow server on the same node.
 */
export function* request(
  runtime: Runtime,
  record: ContainerRecord,
  packet: PacketRequest,
  timeoutUs: number,
  isCommand: boolean,
): Waiting<Answer> {
  const chain = countCall(runtime.self.engine, packet);
  const refusal = refusalOf(packet, chain);
  if (refusal) return refusal;
  const { kernel, options } = runtime;
  const { podNamespace, podName } = record.sandbox.status;
  const about = `pods/${podNamespace}/${podName}`;
  const delayUs = options.requestDelayUs?.(podNamespace) ?? 0;
  if (delayUs > 0) yield delayUs;
  const trail = { hops: [] };
  const sent = withFields(packet, chain ? { chain, trail } : { trail });
  const sending = kernel.routing.send(networkOf(record), sent, about, timeoutUs);
  const sentUs = runtime.nowUs;
  const waiting = record.extension ? until(runtime, sentUs + timeoutUs, sending) : sending;
  const answer = (yield* followed(kernel.actor.engine, { by: about, isCommand }, sent, waiting)) as Answer;
  if (!isCommand && !LOOPBACK.test(packet.ip))
    callsOf(runtime, record)?.addPacket(packet.ip, packet.port, {
      protocol: packet.protocol,
      outcome: answer.outcome,
      status: answer.outcome === 'open' ? answer.http?.status : undefined,
      tookUs: runtime.nowUs - sentUs,
      hops: sent.trail.hops,
    });
  return answer;
}

/** A server on the same machine runs in its client's task, so the network's timeout doesn't cover its delays. */
function* until(runtime: Runtime, deadlineUs: number, sending: Process<unknown>): Process<unknown> {
  try {
    let step = sending.next();
    for (; !step.done; step = sending.next(yield step.value)) {
      if (typeof step.value !== 'number' || runtime.nowUs + step.value <= deadlineUs) continue;
      yield Math.max(0, deadlineUs - runtime.nowUs);
      return { outcome: 'timeout' };
    }
    return step.value;
  } finally {
    sending.return(undefined);
  }
}
