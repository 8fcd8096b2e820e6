import type { Client } from '../../client-go/index.ts';
import type { PacketAnswer, PacketRequest, ProgramIo } from '../../contracts/programs.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';

export type Answer = PacketAnswer | Process<PacketAnswer>;

/**
 * A container program that calls the API server, and so runs as an actor beside the container's process. `listen`
 * registers the handler for packets to its ports, and `end` exits the container with a code. `enforcePolicies`
 * enforces NetworkPolicies on the node, with a client's permissions.
 */
export type ContainerDaemon = (
  server: () => Actor,
  enforcePolicies?: (client: Client) => Process<void>,
) => (
  io: ProgramIo,
  listen: (answer: (packet: PacketRequest) => Answer) => void,
  end: (exitCode: number) => void,
) => Program;
