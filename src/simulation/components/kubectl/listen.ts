import type { PacketAnswer, PacketRequest } from '../../contracts/programs.ts';
import type { Process } from '../../engine/index.ts';
import { type Kernel, kernelOf } from '../../linux/index.ts';
import { fail } from './errors.ts';
import type { Session } from './session.ts';

const LOOPBACK = /^(127\.|localhost$|::1$)/;
/** The first port that Linux assigns to a program that asks for port 0. */
const FIRST_EPHEMERAL_PORT = 32_768;

type Handler = (packet: PacketRequest) => Process<PacketAnswer>;

/** The ports that one kubectl command listens on, on the machine where it runs. */
export class LocalPorts {
  private readonly network: Kernel['host'];
  private readonly isLoopback: boolean;
  private readonly open: number[] = [];

  constructor({ context, client: { actor } }: Session, command: string, addresses: readonly string[]) {
    if (context.listenRefusal) fail(context.listenRefusal(command));
    if (!context.canListen) fail(`kubectl ${command} is only simulated in the terminal and on nodes. Run it there.`);
    this.network = kernelOf(actor.engine, actor.machine).host;
    this.isLoopback = addresses.every((address) => LOOPBACK.test(address));
    const own = ['0.0.0.0', '::', this.network.address];
    const foreign = addresses.find((address) => !LOOPBACK.test(address) && !own.includes(address));
    if (foreign !== undefined) fail(`listen tcp ${foreign}: bind: cannot assign requested address`);
  }

  /** Listens on a port, or on a free one if `wanted` is 0. Returns the port, or undefined if it's in use. */
  listen(wanted: number, handler: Handler): number | undefined {
    let port = wanted || FIRST_EPHEMERAL_PORT;
    while (wanted === 0 && this.isInUse(port)) port++;
    if (this.isInUse(port)) return undefined;
    this.open.push(port);
    this.network.daemons.set(port, {
      isRunning: () => true,
      answer: (packet) =>
        this.isLoopback && !LOOPBACK.test((packet as PacketRequest).ip) ? undefined : handler(packet as PacketRequest),
    });
    return port;
  }

  close(): void {
    for (const port of this.open.splice(0)) this.network.daemons.delete(port);
  }

  private isInUse(port: number): boolean {
    return this.network.listener(port) !== undefined || this.network.daemons.get(port)?.isRunning() === true;
  }
}
