import { parseGoDuration } from '../../apimachinery/go-format.ts';
import type { KubeletConfig, KubeletOptions } from '../../components/kubelet/options.ts';
import { type Flags, isIp } from './flags.ts';
import type { KubeletFile } from './kubelet-file.ts';
import { StartError } from './messages.ts';

/** Deprecated flags that override a field of the configuration file, and how to read their value. */
const overrides: Readonly<Record<string, readonly [field: string, parse: (text: string) => unknown]>> = {
  'max-pods': ['maxPods', Number],
  'cluster-dns': ['clusterDNS', (text) => text.split(',')],
  'cluster-domain': ['clusterDomain', String],
  'pod-manifest-path': ['staticPodPath', String],
  'cgroup-driver': ['cgroupDriver', String],
  'container-runtime-endpoint': ['containerRuntimeEndpoint', String],
  'node-status-update-frequency': ['nodeStatusUpdateFrequency', String],
};
const READ_FLAGS = ['config', 'kubeconfig', 'bootstrap-kubeconfig', 'pod-infra-container-image'];
const READ_FIELDS =
  `apiVersion kind authentication rotateCertificates nodeLeaseDurationSeconds nodeStatusReportFrequency
  serializeImagePulls`.split(/\s+/);

export const isSimulatedFlag = (flag: string): boolean => READ_FLAGS.includes(flag) || Object.hasOwn(overrides, flag);

export function isSimulatedField(field: string, value: unknown): boolean {
  if (field === 'cgroupDriver') return value === 'systemd';
  return READ_FIELDS.includes(field) || Object.values(overrides).some(([name]) => name === field);
}

export const invalidSetting = (reason: string): StartError =>
  new StartError(
    `failed to validate kubelet configuration, error: invalid configuration: ${reason}, path: &TypeMeta{Kind:,APIVersion:,}`,
  );

/** The file's settings with the flags applied. Throws a `StartError` if one is out of range. */
export function mergeSettings(file: KubeletFile, flags: Flags): KubeletFile {
  const settings = { ...file };
  for (const [flag, [field, parse]] of Object.entries(overrides))
    if (flags.has(flag)) settings[field] = parse(flags.get(flag)!);
  const { maxPods, nodeLeaseDurationSeconds, cgroupDriver = 'systemd' } = settings;
  if (Number(maxPods) < 0)
    throw invalidSetting(`maxPods (--max-pods) ${Number(maxPods)} must not be a negative number`);
  if (Number(nodeLeaseDurationSeconds) < 0) throw invalidSetting('nodeLeaseDurationSeconds must be greater than 0');
  if (cgroupDriver !== 'systemd' && cgroupDriver !== 'cgroupfs')
    throw new StartError(`failed to run Kubelet: invalid cgroup driver ${JSON.stringify(cgroupDriver)}`);
  return settings;
}

/** Zero means the default. Periods are at least a second, so that a setting can't stall the simulation. */
export function periodUs(text: unknown): number | undefined {
  const us = typeof text === 'string' ? parseGoDuration(text) : undefined;
  return us ? Math.max(us, 1_000_000) : undefined;
}

export function withSettings(
  options: KubeletOptions,
  settings: KubeletFile,
  recovery: Partial<KubeletConfig>,
): KubeletOptions {
  const config: { [Name in keyof KubeletConfig]?: unknown } = {
    nodeLeaseDurationSeconds: settings['nodeLeaseDurationSeconds'] || undefined,
    nodeStatusUpdateFrequencyUs: periodUs(settings['nodeStatusUpdateFrequency']),
    nodeStatusReportFrequencyUs: periodUs(settings['nodeStatusReportFrequency']),
    serializeImagePulls: settings['serializeImagePulls'],
  };
  const given = Object.fromEntries(Object.entries(config).filter(([, value]) => value !== undefined));
  const servers = ((settings['clusterDNS'] ?? []) as unknown[]).map(String).filter(isIp);
  const domain = (settings['clusterDomain'] ?? '') as string;
  const isUsualDns = servers.join() === '10.96.0.10' && domain === 'cluster.local';
  return {
    ...options,
    config: { ...options.config, ...given, ...recovery },
    capacity: { ...options.capacity, pods: Number(settings['maxPods']) || options.capacity.pods },
    staticPodPath: ((settings['staticPodPath'] ?? '') as string).replace(/\/+$/, ''),
    ...(isUsualDns ? {} : { clusterDns: { servers, domain } }),
  };
}
