import { parseGoDuration } from '../../apimachinery/go-format.ts';
import { quantityError, value } from '../../apimachinery/quantity.ts';
import { defaultEvictionHard } from '../../components/kubelet/eviction/thresholds.ts';
import type { KubeletConfig } from '../../components/kubelet/options.ts';
import type { Release } from '../../versions/index.ts';
import { durationError, type Flags } from './flags.ts';
import { fieldAt } from './kubeconfig.ts';
import type { KubeletFile } from './kubelet-file.ts';
import { invalidSetting, periodUs } from './kubelet-settings.ts';
import { StartError } from './messages.ts';

/** The kubelet's settings for eviction, restarts and shutdown. */
export interface RecoverySettings {
  /** Has only the values that were set. */
  readonly config: Partial<KubeletConfig>;
  /** The flags, with their dashes, and the fields that took effect. */
  readonly read: readonly string[];
  /** The thresholds that are valid but aren't simulated, such as `evictionHard pid.available: 10%`. */
  readonly ignored: readonly string[];
}

export const NO_RECOVERY_SETTINGS: RecoverySettings = { config: {}, read: [], ignored: [] };

const READ = `--eviction-hard --eviction-pressure-transition-period evictionHard evictionPressureTransitionPeriod
  mergeDefaultEvictionSettings crashLoopBackOff`.split(/\s+/);
const SIGNAL = /^((memory|allocatableMemory|pid)\.available|(node|image|container)fs\.(available|inodesFree))$/;
const BACK_OFF_GATE = 'KubeletCrashLoopBackOffMax';

/** Throws a `StartError` for a value that the kubelet rejects. */
export function readRecoverySettings(file: KubeletFile, flags: Flags, release: Release): RecoverySettings {
  const thresholds = thresholdsIn(file, flags);
  const merged = file['mergeDefaultEvictionSettings'] ? { ...defaultEvictionHard, ...thresholds } : thresholds;
  const transition = flags.get('eviction-pressure-transition-period') ?? file['evictionPressureTransitionPeriod'];
  const shutdown = shutdownIn(file);
  const config = {
    evictionHard: merged,
    evictionPressureTransitionPeriodUs: periodUs(transition),
    maxContainerBackOffUs: maxBackOffUs(file, flags, release),
    ...shutdown,
  };
  const gates = Object.keys(file['featureGates'] ?? {}).join() === BACK_OFF_GATE ? ['featureGates'] : [];
  return {
    config: Object.fromEntries(Object.entries(config).filter(([, one]) => one !== undefined)),
    read: [...READ, ...gates, ...(shutdown ? ['shutdownGracePeriod', 'shutdownGracePeriodCriticalPods'] : [])],
    ignored: Object.entries(thresholds ?? {})
      .filter(([signal, text]) => !Object.hasOwn(defaultEvictionHard, signal) && text !== '0%')
      .map(([signal, text]) => `evictionHard ${signal}: ${text}`),
  };
}

/** The flag replaces the whole field. */
function thresholdsIn(file: KubeletFile, flags: Flags): Record<string, string> | undefined {
  const flag = flags.get('eviction-hard');
  const field = file['evictionHard'] as Record<string, unknown> | undefined;
  const pairs = flag
    ?.split(',')
    .filter(Boolean)
    .map((pair) => pair.split('<').map((part) => part.trim()));
  const entries = pairs ?? (field && Object.entries(field));
  for (const [signal, text] of entries ?? []) {
    const error = thresholdError(signal, text);
    if (error) throw new StartError(`failed to run Kubelet: ${error}`);
  }
  return entries && (Object.fromEntries(entries) as Record<string, string>);
}

/** Source: kubernetes v1.32 pkg/kubelet/eviction/helpers.go, parseThresholdStatement. */
function thresholdError(signal: string, text: unknown): string | undefined {
  if (text === undefined) return 'malformed pair, expect string<string';
  if (typeof text !== 'string')
    return `json: cannot unmarshal ${typeof text} into Go struct field KubeletConfiguration.evictionHard of type string`;
  if (!SIGNAL.test(signal)) return `unsupported eviction signal ${signal}`;
  if (!text.endsWith('%'))
    return (
      quantityError(text) ?? (value(text) > 0 ? undefined : `eviction threshold ${signal} must be positive: ${text}`)
    );
  if (!/^[-+]?(\d+\.?\d*|\.\d+)%$/.test(text))
    return `strconv.ParseFloat: parsing "${text.slice(0, -1)}": invalid syntax`;
  const percent = Number(text.slice(0, -1));
  if (percent >= 0 && percent <= 100) return undefined;
  return `eviction percentage threshold ${signal} must be ${percent < 0 ? '>= 0%' : '<= 100%'}: ${text}`;
}

/** Source for the errors: kubernetes v1.32 pkg/kubelet/apis/config/validation/validation.go. */
function maxBackOffUs(file: KubeletFile, flags: Flags, release: Release): number | undefined {
  const text = fieldAt(file, 'crashLoopBackOff', 'maxContainerRestartPeriod');
  if (text === undefined || text === null) return undefined;
  const written = typeof text === 'string' ? text : JSON.stringify(text);
  const us = parseGoDuration(written);
  if (us === undefined) throw new StartError(`failed to load kubelet config file: ${durationError(written)}`);
  const isOn =
    flags.get('feature-gates')?.includes(`${BACK_OFF_GATE}=true`) ||
    (fieldAt(file, 'featureGates', BACK_OFF_GATE) ?? release.has('KubeletCrashLoopBackOffMax'));
  const name = 'CrashLoopBackOff.MaxContainerRestartPeriod';
  if (!isOn) throw invalidSetting(`FeatureGate ${BACK_OFF_GATE} not enabled, ${name} must not be set`);
  if (us < 1_000_000 || us > 300_000_000)
    throw invalidSetting(`${name} (got: ${us / 1_000_000} seconds) must be set between 1s and 300s`);
  return us;
}

/** Undefined without a grace period, in which case the simulation's own applies. */
function shutdownIn(file: KubeletFile): Partial<KubeletConfig> | undefined {
  const secondsOf = (field: string): number => Math.floor((periodUs(file[field]) ?? 0) / 1_000_000);
  const [all, critical] = [secondsOf('shutdownGracePeriod'), secondsOf('shutdownGracePeriodCriticalPods')];
  if (critical > all)
    throw invalidSetting(`shutdownGracePeriodCriticalPods ${critical}s must be <= shutdownGracePeriod ${all}s`);
  return all > 0 ? { shutdownGracePeriodSeconds: all, shutdownGracePeriodCriticalPodsSeconds: critical } : undefined;
}
