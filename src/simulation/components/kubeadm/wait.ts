import { goDuration } from '../../apimachinery/go-format.ts';
import type { Client } from '../../client-go/index.ts';
import type { Process } from '../../engine/index.ts';
import { kernelOf } from '../../linux/index.ts';
import { type KubeadmContext, KubeadmError } from './context.ts';

const EVERY_US = 500_000;
const PATIENCE_US = 240_000_000;
const KUBELET = 'http://127.0.0.1:10248/healthz';

/** Polls until the condition holds and returns the elapsed time, or undefined on timeout. */
function* until({ self }: KubeadmContext, isSo: () => Process<boolean>): Process<string | undefined> {
  const beganUs = self.engine.nowUs;
  for (;;) {
    yield EVERY_US;
    if (yield* isSo()) return goDuration(self.engine.nowUs - beganUs);
    if (self.engine.nowUs - beganUs > PATIENCE_US) return undefined;
  }
}

const giveUp = (problem: string): KubeadmError =>
  new KubeadmError(`${problem}

This error is likely caused by:
	- The kubelet is not running
	- The kubelet is unhealthy due to a misconfiguration of the node in some way (required cgroups disabled)

If you are on a systemd-powered system, you can try to troubleshoot the error with the following commands:
	- 'systemctl status kubelet'
	- 'journalctl -xeu kubelet'`);

/** Source: kubernetes v1.32 cmd/kubeadm/app/util/apiclient/wait.go, WaitForKubelet. */
export function* waitForKubelet(context: KubeadmContext): Process<void> {
  const { out, self } = context;
  out(`[kubelet-check] Waiting for a healthy kubelet at ${KUBELET}. This can take up to 4m0s\n`);
  const after = yield* until(context, function* () {
    const { routing } = kernelOf(self.engine, self.machine);
    const packet = { ip: '127.0.0.1', port: 10_248, protocol: 'HTTP', path: '/healthz' };
    return ((yield* routing.send('', packet, '', EVERY_US)) as { readonly outcome: string }).outcome === 'open';
  });
  if (after === undefined)
    throw giveUp(`the HTTP call equal to 'curl -sSL ${KUBELET}' returned error: connection refused`);
  out(`[kubelet-check] The kubelet is healthy after ${after}\n`);
}

/** Source: the same file, WaitForAPI. */
export function* waitForServer(context: KubeadmContext, client: Client): Process<void> {
  const { out } = context;
  out('[api-check] Waiting for a healthy API server. This can take up to 4m0s\n');
  const after = yield* until(context, function* () {
    return (yield* client.fetch('/healthz')).code === 200;
  });
  if (after === undefined) throw giveUp('could not initialize a Kubernetes cluster');
  out(`[api-check] The API server is healthy after ${after}\n`);
}
