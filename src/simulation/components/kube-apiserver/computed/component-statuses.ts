import type { EtcdInspection } from '../../../../protocol/insides/etcd.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Actor } from '../../../engine/index.ts';
import type { ApiServer } from '../server.ts';

/** The components on the API server's machine and their health ports. */
const probed = [
  { name: 'controller-manager', component: 'kube-controller-manager', port: 10_257 },
  { name: 'scheduler', component: 'kube-scheduler', port: 10_259 },
];

/**
 * Reports the health of the other control plane components. Source: kubernetes v1.32
 * pkg/registry/core/componentstatus/rest.go; pkg/registry/core/rest/storage_core.go, componentStatusStorage. Differs:
 * component health is read directly from the process on the same machine, not probed over its port.
 */
export function componentStatuses({ self, options }: ApiServer): readonly KubeObject[] {
  const neighbours = probed.map(({ name, component, port }) => {
    const process = self.machine.actors.find((actor) => actor.component === component);
    return statusOf(
      name,
      failureOf(
        process,
        `Get "https://127.0.0.1:${port}/healthz": `,
        `dial tcp 127.0.0.1:${port}: connect: connection refused`,
      ),
    );
  });
  const members = options.etcdMembers ?? [options.etcd()];
  return [...neighbours, ...members.map((member, index) => statusOf(`etcd-${index}`, etcdFailureOf(member)))];
}

function etcdFailureOf(member: Actor): string | undefined {
  const timeout = 'context deadline exceeded';
  const raft = (member.inspect?.() as EtcdInspection | undefined)?.raft;
  return raft?.leader === '' ? timeout : failureOf(member, '', timeout);
}

function failureOf(process: Actor | undefined, prefix: string, whenGone: string): string | undefined {
  if (!process?.alive) return prefix + whenGone;
  return process.state === 'frozen' ? `${prefix}context deadline exceeded` : undefined;
}

const statusOf = (name: string, failure: string | undefined): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ComponentStatus',
  metadata: { name, creationTimestamp: null as unknown as string },
  conditions: [{ type: 'Healthy', status: failure === undefined ? 'True' : 'False', message: failure ?? 'ok' }],
});
