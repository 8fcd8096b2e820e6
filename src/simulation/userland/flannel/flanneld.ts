import { isInCidr } from '../../apimachinery/cidr.ts';
import { Client, isFailure, resources } from '../../client-go/index.ts';
import type { Process } from '../../engine/index.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import { accountOf } from '../daemons/account.ts';
import type { ContainerDaemon } from '../daemons/daemon.ts';
import { POLICY_VARIABLE } from './calico.ts';

const RETRY_US = 1_000_000;
const TRIES = 10;
const CONFIGURATION = '/etc/kube-flannel/net-conf.json';

/**
 * Looks up its node's pod CIDR and writes it to subnet.env for the CNI plugin. Source: flannel v0.26 main.go and
 * pkg/subnet/kube (behavior only). Differs: packets are routed between nodes directly, without VXLAN.
 */
export const flanneld: ContainerDaemon = (server, enforcePolicies) => (io, _listen, end) =>
  function* (self) {
    const network = /"Network"\s*:\s*"([^"]*)"/.exec(io.files.read(CONFIGURATION) ?? '')?.[1] ?? '';
    const client = new Client(self, server, { user: accountOf(io), userAgent: 'flanneld' });
    const range = yield* rangeOf(client, io, network);
    if (range === undefined) return end(1);
    const address = range.replace(/0\/(\d+)$/, '1/$1');
    const text = `FLANNEL_NETWORK=${network}\nFLANNEL_SUBNET=${address}\nFLANNEL_MTU=1450\nFLANNEL_IPMASQ=true\n`;
    void io.files.write('/run/flannel/subnet.env', text, false);
    io.print(`I main.go:483] Wrote subnet file to /run/flannel/subnet.env`);
    io.print('I main.go:487] Running backend.');
    if (enforcePolicies && io.spec.env.some(({ name }) => name === POLICY_VARIABLE)) yield* enforcePolicies(client);
  };

function* rangeOf(client: Client, io: ProgramIo, network: string): Process<string | undefined> {
  const read = (name: string): string => io.spec.env.find((one) => one.name === name)?.value ?? '';
  const giveUp = (why: string, reason: string, params?: Readonly<Record<string, string>>): undefined => {
    io.print(`E main.go:359] Error registering network: ${reason}`);
    client.actor.why(why, `pods/${read('POD_NAMESPACE')}/${read('POD_NAME')}`, params);
  };
  let problem = '';
  for (let tries = 0; tries < TRIES; tries++) {
    const pod = yield* client.resource(resources.pods).get(read('POD_NAMESPACE'), read('POD_NAME'));
    const name = isFailure(pod) ? undefined : pod.spec?.nodeName;
    const node = name === undefined ? undefined : yield* client.resource(resources.nodes).get('', name);
    const range = node && !isFailure(node) ? node.spec?.podCIDR : undefined;
    if (range && isInCidr(range.split('/')[0], network)) return range;
    if (range)
      return giveUp(
        'flannel.other-range',
        `failed to acquire lease: subnet "${network}" specified in the flannel net config doesn't contain "${range}" PodCIDR of the "${name}" node`,
        { network, range },
      );
    problem = isFailure(pod)
      ? `error retrieving pod spec for '${read('POD_NAMESPACE')}/${read('POD_NAME')}': ${pod.message}`
      : `failed to acquire lease: node "${name}" pod cidr not assigned`;
    yield RETRY_US;
  }
  return giveUp('flannel.no-range', problem);
}
