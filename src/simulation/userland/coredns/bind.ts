import { accepts, type Binding, LOCALHOST } from '../../contracts/bindings.ts';
import type { PacketRequest, ProgramIo } from '../../contracts/programs.ts';
import { boundTo, goBindError, splitAddress, unassignable } from '../bind.ts';
import type { Configuration, ServerBlock } from './configuration.ts';

/** The plugin that sets the address of each port. */
const plugins: Readonly<Record<number, string>> = { 53: 'bind', 8080: 'health', 8181: 'ready', 9153: 'prometheus' };

/** A block's sockets on a port. Without `bind`, DNS is served on every address. */
function bindingsOf(io: ProgramIo, block: ServerBlock, port: number): readonly Binding[] {
  const lines = block.plugins.filter(({ name }) => name === plugins[port]);
  if (lines.length === 0 && port !== 53) return [];
  const hosts = lines.flatMap(({ args }) => args);
  return boundTo(
    io,
    (hosts.length > 0 ? hosts : ['']).map((host) => ({ address: hostOf(io, host), port })),
  ).bindings;
}

function hostOf({ ip, spec }: ProgramIo, argument: string): string {
  const text = argument.replace(
    /\{\$(\w+)\}/,
    (_, key: string) => spec.env.find(({ name }) => name === key)?.value ?? '',
  );
  return text === 'lo' ? LOCALHOST : text === 'eth0' ? ip : splitAddress(text).address;
}

/** The server blocks that listen on a packet's address and port. */
export const blocksFor = (
  io: ProgramIo,
  { blocks }: Configuration,
  { ip, port }: PacketRequest,
): readonly ServerBlock[] => blocks.filter((block) => bindingsOf(io, block, port).some((one) => accepts(one, ip)));

/** The error for a `bind` address that the pod doesn't have. */
export function bindError(io: ProgramIo, { blocks }: Configuration): string | undefined {
  const failure = unassignable(
    io,
    blocks.flatMap((block) => bindingsOf(io, block, 53)),
  );
  return failure && `Listen: ${goBindError(failure)}`;
}

/** The lines that CoreDNS prints for its zones at startup. */
export const zoneLines = (io: ProgramIo, { blocks }: Configuration): readonly string[] =>
  blocks.flatMap((block) =>
    bindingsOf(io, block, 53).map(({ address }) => `${block.zone}:53${address === '0.0.0.0' ? '' : ` on ${address}`}`),
  );
