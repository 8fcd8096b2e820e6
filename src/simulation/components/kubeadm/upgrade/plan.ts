import type { Node } from 'kubernetes-types/core/v1.d.ts';
import type { Process } from '../../../engine/index.ts';
import { compareNames, type Release, releaseOf } from '../../../versions/index.ts';
import { adminClient } from '../admin.ts';
import type { Given } from '../command-line.ts';
import { storedRelease } from '../config-file.ts';
import type { KubeadmContext } from '../context.ts';
import { table } from '../token.ts';
import { checkHealth, type Instance, kubeletVersionOf, listInstances, readStored } from './cluster-state.ts';
import { targetNamed, versionArgument } from './target.ts';

const LINE = '_____________________________________________________________________';

const CONFIGS = `${LINE}


The table below shows the current state of component configs as understood by this version of kubeadm.
Configs that have a "yes" mark in the "MANUAL UPGRADE REQUIRED" column require manual config upgrade or
resetting to kubeadm defaults before a successful upgrade can be performed. The version to manually
upgrade to is denoted in the "PREFERRED VERSION" column.

${table([
  ['API GROUP', 'CURRENT VERSION', 'PREFERRED VERSION', 'MANUAL UPGRADE REQUIRED'],
  ['kubeproxy.config.k8s.io', 'v1alpha1', 'v1alpha1', 'no'],
  ['kubelet.config.k8s.io', 'v1beta1', 'v1beta1', 'no'],
])}${LINE}

`;

/**
 * `kubeadm upgrade plan [VERSION]`, which offers the latest patch of the cluster's minor version and of kubeadm's.
 * Source: kubernetes v1.34 cmd/kubeadm/app/cmd/upgrade/plan.go.
 */
export function* plan(context: KubeadmContext, { words }: Given): Process<void> {
  const { out, self } = context;
  const client = adminClient(context);
  out('[preflight] Running pre-flight checks.\n');
  const current = storedRelease(context, (yield* readStored(context, client, 'upgrade/config')).cluster);
  const nodes = yield* checkHealth(context, client);
  const isChosen = words.length > 0;
  const target = isChosen ? targetNamed(versionArgument(context, words)) : releaseOf(self.release.version);
  const patch = isChosen ? target : releaseOf(current.version);
  out('[upgrade] Fetching available versions to upgrade to\n');
  out(`[upgrade/versions] Cluster version: ${current.gitVersion.slice(1)}\n`);
  out(`[upgrade/versions] kubeadm version: ${self.release.gitVersion}\n`);
  out(`[upgrade/versions] Target version: ${target.gitVersion}\n`);
  out(`[upgrade/versions] Latest version in the v${current.version} series: ${patch.gitVersion}\n\n`);
  const offers = [...new Set([patch, target])].filter((one) => compareNames(one.gitVersion, current.gitVersion) > 0);
  if (offers.length === 0) return out(`Awesome, you're up-to-date! Enjoy!\n${CONFIGS}`);
  const instances = yield* listInstances(client);
  out(offers.map((offer) => offerText(self.release, current, offer, nodes, instances)).join(`${LINE}\n\n`) + CONFIGS);
}

function offerText(
  kubeadm: Release,
  current: Release,
  { gitVersion, version, etcd, coreDns }: Release,
  nodes: readonly Node[],
  instances: readonly Instance[],
): string {
  const heading = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET'];
  const rowsOf = (name: string, to: string): string[][] =>
    instances.filter(({ component }) => component === name).map(({ node, tag }) => [name, node, tag, to]);
  const dns = instances.find(({ component }) => component === 'coredns');
  const components = [
    ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].flatMap((name) => rowsOf(name, gitVersion)),
    ['kube-proxy', '', current.gitVersion.slice(1), gitVersion],
    ...(dns ? [['CoreDNS', '', dns.tag, coreDns]] : []),
    ...rowsOf('etcd', etcd),
  ];
  const note =
    compareNames(gitVersion, kubeadm.gitVersion) > 0
      ? `Note: Before you can perform this upgrade, you have to update kubeadm to ${gitVersion}.\n\n`
      : '';
  return `Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':
${table([heading, ...nodes.map((node) => ['kubelet', node.metadata!.name!, kubeletVersionOf(node), gitVersion])])}
Upgrade to the latest ${version === current.version ? `version in the v${version} series` : 'stable version'}:

${table([heading, ...components])}
You can now apply the upgrade by executing the following command:

\tkubeadm upgrade apply ${gitVersion}

${note}`;
}
