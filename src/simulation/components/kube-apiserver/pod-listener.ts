import type { PacketAnswer, PacketRequest } from '../../contracts/programs.ts';
import type { Process } from '../../engine/index.ts';
import { kernelOf } from '../../linux/index.ts';
import type { Discovery } from './discovery/discovery.ts';
import type { ApiServer } from './server.ts';
import { apiFeaturesModule } from './lazy.ts';

const PORT = 6443;

/**
 * Listens on the port that pods use to reach kube-apiserver, with a ServiceAccount token or anonymously. Differs: a
 * watch started with `curl` from a pod returns the current objects and then ends.
 */
export function listenForPods(server: ApiServer, discovery: Discovery): void {
  const { self } = server;
  const { starts } = self;
  kernelOf(self.engine, self.machine).host.daemons.set(PORT, {
    isRunning: () => self.state === 'running' && self.starts === starts,
    answer: (packet) => answerPod(server, discovery, packet as PacketRequest),
  });
}

function answerPod(
  server: ApiServer,
  discovery: Discovery,
  packet: PacketRequest,
): PacketAnswer | Process<PacketAnswer> {
  if (packet.protocol !== 'HTTP') return { outcome: 'open' };
  if (!packet.secure)
    return { outcome: 'open', http: { status: 400, body: 'Client sent an HTTP request to an HTTPS server.\n' } };
  return answered(server, discovery, packet);
}

function* answered(server: ApiServer, discovery: Discovery, packet: PacketRequest): Process<PacketAnswer> {
  const { ask } = yield* apiFeaturesModule.load();
  return { outcome: 'open', secure: true, http: yield* ask(server, discovery, packet) };
}
