import type { PacketAnswer, PacketRequest } from '../../contracts/programs.ts';
import type { Actor } from '../../engine/index.ts';
import { kernelOf } from '../../linux/index.ts';

const PORT = 10_248;

/**
 * Serves the kubelet's `/healthz` to clients on the host network. Source: kubernetes v1.32
 * pkg/kubelet/apis/config/v1beta1/defaults.go, `healthzPort`.
 */
export function listenForHealth(self: Actor): void {
  const { starts } = self;
  kernelOf(self.engine, self.machine).host.daemons.set(PORT, {
    isRunning: () => self.state === 'running' && self.starts === starts,
    answer: (packet) => answer(packet as PacketRequest),
  });
}

const answer = ({ path }: PacketRequest): PacketAnswer => ({
  outcome: 'open',
  http: path === '/healthz' ? { status: 200, body: 'ok' } : { status: 404, body: '404 page not found\n' },
});
