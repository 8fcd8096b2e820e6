import { tryYaml } from '../../../yaml/index.ts';
import { quote } from '../../apimachinery/go-format.ts';
import { durationError } from './flags.ts';
import type { ReadFile } from './kubeconfig.ts';
import { noSuchFile, StartError } from './messages.ts';

export type KubeletFile = Readonly<Record<string, unknown>>;

const API_VERSION = 'kubelet.config.k8s.io/v1beta1';

/** The top-level fields of KubeletConfiguration v1beta1, by Go type. */
const fields = {
  string: `apiVersion kind staticPodPath podLogsDir staticPodURL address tlsCertFile tlsPrivateKeyFile tlsMinVersion
    healthzBindAddress clusterDomain kubeletCgroups systemCgroups cgroupRoot cgroupDriver cpuManagerPolicy
    memoryManagerPolicy topologyManagerPolicy topologyManagerScope hairpinMode podCIDR resolvConf contentType
    containerLogMaxSize configMapAndSecretChangeDetectionStrategy reservedSystemCPUs showHiddenMetricsForVersion
    systemReservedCgroup kubeReservedCgroup volumePluginDir providerID containerRuntimeEndpoint imageServiceEndpoint`,
  int32: `port readOnlyPort registryPullQPS registryBurst eventRecordQPS eventBurst healthzPort oomScoreAdj
    nodeLeaseDurationSeconds imageGCHighThresholdPercent imageGCLowThresholdPercent maxPods podPidsLimit
    nodeStatusMaxImages maxOpenFiles kubeAPIQPS kubeAPIBurst maxParallelImagePulls evictionMaxPodGracePeriod
    podsPerCore iptablesMasqueradeBit iptablesDropBit containerLogMaxFiles containerLogMaxWorkers`,
  float64: 'memoryThrottlingFactor',
  bool: `enableServer rotateCertificates serverTLSBootstrap enableDebuggingHandlers enableContentionProfiling
    cgroupsPerQOS singleProcessOOMKill runOnce cpuCFSQuota serializeImagePulls enableControllerAttachDetach
    protectKernelDefaults makeIPTablesUtilChains failSwapOn kernelMemcgNotification enableSystemLogHandler
    enableSystemLogQuery enableProfilingHandler enableDebugFlagsHandler seccompDefault registerNode
    localStorageCapacityIsolation failCgroupV1 mergeDefaultEvictionSettings`,
  duration: `syncFrequency fileCheckFrequency httpCheckFrequency streamingConnectionIdleTimeout
    nodeStatusUpdateFrequency nodeStatusReportFrequency imageMinimumGCAge imageMaximumGCAge volumeStatsAggPeriod
    cpuManagerReconcilePeriod runtimeRequestTimeout cpuCFSQuotaPeriod evictionPressureTransitionPeriod
    containerLogMonitorInterval shutdownGracePeriod shutdownGracePeriodCriticalPods`,
  '[]string': `tlsCipherSuites clusterDNS enforceNodeAllocatable allowedUnsafeSysctls
    shutdownGracePeriodByPodPriority reservedMemory registerWithTaints`,
  'map[string]string': `staticPodURLHeader authentication authorization cpuManagerPolicyOptions
    topologyManagerPolicyOptions qosReserved evictionHard evictionSoft evictionSoftGracePeriod evictionMinimumReclaim
    featureGates memorySwap systemReserved kubeReserved logging crashLoopBackOff tracing`,
};
const jsonTypes: Readonly<Record<string, string>> = {
  string: 'string',
  duration: 'string',
  int32: 'number',
  float64: 'number',
  bool: 'bool',
  '[]string': 'array',
  'map[string]string': 'object',
};

export const fieldType = (field: string): string | undefined =>
  Object.entries(fields).find(([, names]) => names.split(/\s+/).includes(field))?.[0];

function typeError(field: string, value: unknown): string | undefined {
  const type = fieldType(field);
  if (type === undefined || value === null) return undefined;
  const found = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
  if (found === jsonTypes[type] && (type !== 'int32' || Number.isInteger(value)))
    return type === 'duration' ? durationError(value as string) : undefined;
  return `json: cannot unmarshal ${found} into Go struct field KubeletConfiguration.${field} of type ${type === 'duration' ? 'string' : type}`;
}

function decodeError(file: KubeletFile, text: string): string | undefined {
  const { kind, apiVersion } = file;
  if (typeof kind !== 'string') return `Object 'Kind' is missing in '${text}'`;
  if (typeof apiVersion !== 'string') return `Object 'apiVersion' is missing in '${text}'`;
  if (kind !== 'KubeletConfiguration' || apiVersion !== API_VERSION)
    return `no kind ${quote(kind)} is registered for version ${quote(apiVersion)} in scheme "pkg/kubelet/apis/config/scheme/scheme.go:33"`;
  return Object.entries(file)
    .map(([field, value]) => typeError(field, value))
    .find(Boolean);
}

/** Reads a KubeletConfiguration, including fields that it doesn't know. Throws a `StartError`. */
export function loadKubeletFile(path: string, read: ReadFile): KubeletFile {
  const failure = (reason: string): StartError =>
    new StartError(
      `failed to load kubelet config file, path: ${path}, error: failed to load Kubelet config file ${path}, error ${reason}`,
    );
  const text = read(path);
  if (text === undefined) throw failure(`failed to read kubelet config file "${path}", error: ${noSuchFile(path)}`);
  if (text === '') throw failure(`kubelet config file "${path}" was empty`);
  const parsed = tryYaml(text);
  if ('error' in parsed) throw failure(`failed to decode: ${parsed.error.message}`);
  const file = (parsed.value ?? {}) as KubeletFile;
  const error = decodeError(file, text);
  if (error !== undefined) throw failure(`failed to decode: ${error}`);
  return Object.fromEntries(Object.entries(file).filter(([, value]) => value !== null));
}
