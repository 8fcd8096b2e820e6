import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import { builtIn } from '../arguments/mapping.ts';
import type { Command } from '../command.ts';
import { failWith } from '../errors.ts';
import { clusterInfoDump } from './cluster-info-dump.ts';
import { readKubeconfig } from './config/kubeconfig.ts';

interface Port {
  readonly name?: string;
  readonly port: number;
}

/** Returns the API server's proxy URL for a Service, in `scheme:name:port` form. */
function linkTo({ metadata, spec }: KubeObject, server: string): string {
  const [port] = (spec?.ports ?? []) as readonly Port[];
  const scheme = port && (port.name === 'https' || port.port === 443) ? 'https' : '';
  const name =
    scheme !== '' || port?.name ? `${scheme && `${scheme}:`}${metadata.name}:${port?.name ?? ''}` : metadata.name;
  return `${server}/api/v1/namespaces/${metadata.namespace}/services/${name}/proxy`;
}

/** Prints the control plane's address and the Services labeled as cluster services. Source: kubectl cmd/clusterinfo. */
export const clusterInfo: Command = {
  name: 'cluster-info',
  subcommands: [clusterInfoDump],
  *run(session) {
    const { clusters, contexts, 'current-context': current } = readKubeconfig(session.context);
    const cluster = contexts.find(({ name }) => name === current)?.context.cluster;
    const server = String(
      clusters.find(({ name }) => name === cluster)?.cluster.server ?? 'https://control-plane:6443',
    );
    const services = yield* session.list(builtIn('', 'services'), 'kube-system', {
      labelSelector: 'kubernetes.io/cluster-service=true',
    });
    if (isStatusFailure(services)) return failWith(services);
    session.line(`Kubernetes control plane is running at ${server}`);
    for (const service of services as readonly KubeObject[])
      session.line(
        `${service.metadata.labels?.['kubernetes.io/name'] ?? service.metadata.name} is running at ${linkTo(service, server)}`,
      );
    session.line("\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.");
  },
};
