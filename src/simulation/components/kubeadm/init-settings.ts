import { notSimulatedNote } from '../../contracts/support.ts';
import type { Given } from './command-line.ts';
import { type ClusterSettings, type NodeRegistration, readConfigFile } from './config-file.ts';
import { type KubeadmContext, KubeadmError } from './context.ts';
import { skippedPhases } from './flag-support.ts';
import { report } from './usual-settings.ts';

/** What `kubeadm init` was asked for, by its flags or by its configuration file. */
export interface InitSettings {
  readonly cluster: ClusterSettings;
  readonly node: NodeRegistration;
  readonly bootstrapToken: { readonly token?: string; readonly ttl?: string; readonly description?: string };
  readonly uploadsCertificates: boolean;
  readonly certificateKey: string | undefined;
  /** The preflight checks whose errors are only warnings, separated by commas. */
  readonly ignoredChecks: string;
  readonly kubelet: object | undefined;
  readonly proxy: object | undefined;
  /** Whether a phase or a subphase, such as `addon/coredns`, is skipped. */
  readonly skips: (phase: string) => boolean;
}

export function readInitSettings(context: KubeadmContext, flags: Given['flags']): InitSettings {
  const file = readConfigFile(context, flags.get('--config'));
  if (flags.has('--config') && !file.InitConfiguration && !file.ClusterConfiguration)
    throw new KubeadmError('no InitConfiguration or ClusterConfiguration kind was found in the YAML file');
  const {
    bootstrapTokens = [],
    certificateKey,
    skipPhases = [],
    nodeRegistration: node = {},
  } = file.InitConfiguration ?? {};
  if (bootstrapTokens.length > 1)
    context.err(`${notSimulatedNote('a second entry in bootstrapTokens', 'add more with `kubeadm token create`')}\n`);
  const cluster = file.ClusterConfiguration ?? {
    controlPlaneEndpoint: flags.get('--control-plane-endpoint'),
    networking: { podSubnet: flags.get('--pod-network-cidr') },
  };
  const skipped = [
    ...phasesToSkip(context, flags.get('--skip-phases')?.split(',') ?? skipPhases),
    ...(cluster.dns?.disabled ? ['addon/coredns'] : []),
    ...(cluster.proxy?.disabled ? ['addon/kube-proxy'] : []),
  ];
  return {
    cluster,
    node,
    bootstrapToken: bootstrapTokens[0] ?? { token: flags.get('--token'), ttl: flags.get('--token-ttl') },
    uploadsCertificates: flags.has('--upload-certs'),
    certificateKey: flags.get('--certificate-key') ?? (certificateKey || undefined),
    ignoredChecks: [flags.get('--ignore-preflight-errors') ?? '', ...(node.ignorePreflightErrors ?? [])].join(','),
    kubelet: file.KubeletConfiguration,
    proxy: file.KubeProxyConfiguration,
    skips: (phase) => skipped.includes(phase) || skipped.includes(phase.split('/')[0]),
  };
}

function phasesToSkip(context: KubeadmContext, names: readonly string[]): readonly string[] {
  for (const name of names.filter((one) => one !== '')) {
    const verdict = skippedPhases.check(name);
    if (verdict.status === 'unknown') throw new KubeadmError(`invalid phase name: ${name}`);
    report(context, verdict, name);
  }
  return names;
}
