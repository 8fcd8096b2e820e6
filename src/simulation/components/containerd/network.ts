import type { PacketAnswer, PacketRequest, ProgramWait } from '../../contracts/programs.ts';
import { followed } from '../../linux/index.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

type Waiting<T> = Generator<ProgramWait, T, unknown>;
type Answer = PacketAnswer | { readonly outcome: 'timeout' };

/** The network namespace of a container's processes, '' for the machine's own. */
export const networkOf = ({ sandbox: { status } }: ContainerRecord): string => (status.hostNetwork ? '' : status.id);

/** Opens a connection from a container. `isCommand` is true for an exec'd command rather than the main program. */
export function* request(
  { kernel, options }: Runtime,
  record: ContainerRecord,
  packet: PacketRequest,
  timeoutUs: number,
  isCommand: boolean,
): Waiting<Answer> {
  const { podNamespace, podName } = record.sandbox.status;
  const about = `pods/${podNamespace}/${podName}`;
  const delayUs = options.requestDelayUs?.(podNamespace) ?? 0;
  if (delayUs > 0) yield delayUs;
  const sent = { ...packet, trail: { hops: [] } };
  const sending = kernel.routing.send(networkOf(record), sent, about, timeoutUs);
  return (yield* followed(kernel.actor.engine, { by: about, isCommand }, sent, sending)) as Answer;
}
