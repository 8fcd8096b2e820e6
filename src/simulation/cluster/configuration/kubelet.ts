import { quote } from '../../apimachinery/go-format.ts';
import { getCertificate } from '../../components/kubelet/certificate/bootstrap.ts';
import { CONTAINERD_SOCKET, type KubeletOptions } from '../../components/kubelet/options.ts';
import { kubeletProgram } from '../../components/kubelet/program.ts';
import { refuses } from '../../contracts/leniency.ts';
import type { Actor, Process } from '../../engine/index.ts';
import { machineFiles, writeLog } from '../../linux/index.ts';
import { type Flags, parseFlags } from './flags.ts';
import type { KubeadmComponents } from './kubeadm-components.ts';
import { dialError, fieldAt, type ReadFile, serverOf } from './kubeconfig.ts';
import { fieldType, type KubeletFile, loadKubeletFile } from './kubelet-file.ts';
import { NO_RECOVERY_SETTINGS, readRecoverySettings, type RecoverySettings } from './kubelet-recovery.ts';
import { isSimulatedField, isSimulatedFlag, mergeSettings, withSettings } from './kubelet-settings.ts';
import { installUnit, KUBELET_BINARY, kubeletCommand, PRESET_SERVER } from './kubelet-unit.ts';
import { commandFailed, klog, noSuchFile, StartError } from './messages.ts';
import { reportIgnored } from './setting-notes.ts';

/** How long a kubelet runs before it exits with a configuration error. */
const FAILURE_US = 400_000;
const RETRY_US = 7_000_000;

/**
 * Starts the kubelet as its systemd unit does. If its flags, its configuration file or its kubeconfig are wrong, it
 * logs the reason and exits, and systemd starts it again. Source: kubernetes v1.32 cmd/kubelet/app/server.go.
 * Differs: the kubelet checks only the top-level fields of its configuration file, and reports those that have no effect.
 */
export function* runKubelet(
  self: Actor,
  options: KubeletOptions,
  kubeadmComponents?: KubeadmComponents,
): Process<void> {
  installUnit(self.machine);
  const [binary = KUBELET_BINARY, ...args] = kubeletCommand(self.machine);
  if (![KUBELET_BINARY, '/bin/kubelet', 'kubelet'].includes(binary))
    return yield* exit(self, `kubelet.service: Failed at step EXEC spawning ${binary}: No such file or directory`);
  const found = configure(self, args, options);
  if (found instanceof StartError) return yield* exit(self, commandFailed(self.engine.nowUs, found.message));
  if (!kubeadmComponents && found.server !== PRESET_SERVER)
    writeLog(self, reportIgnored(self, `server: ${found.server} in a cluster that kubeadm didn't create`));
  const error = kubeadmComponents && dialError(found.server, kubeadmComponents);
  kubeadmComponents?.misdirected[error ? 'add' : 'delete'](self);
  if (error) self.spawn(logRefusals(self, found.server, error));
  yield* getCertificate(self, options.server);
  yield* kubeletProgram(withSettings(options, found.settings, found.recovery.config))(self);
}

/** Starts the kubelet without reading its flags and files. On a bare machine, kubeadm must have written them. */
export function* runKubeletLeniently(
  self: Actor,
  options: KubeletOptions,
  kubeadmComponents?: KubeadmComponents,
): Process<void> {
  installUnit(self.machine);
  if (kubeadmComponents && !machineFiles(self.machine).has('var/lib/kubelet/config.yaml'))
    return yield* runKubelet(self, options, kubeadmComponents);
  yield* getCertificate(self, options.server);
  yield* kubeletProgram(options)(self);
}

function* exit(self: Actor, line: string): Process<void> {
  writeLog(self, line);
  yield FAILURE_US;
  // Only a machine that kubeadm hasn't set up yet fails at its first start.
  if (self.starts === 1) self.why('kubelet.unconfigured', '', { machine: self.machine.name });
  self.crash();
}

function configure(
  self: Actor,
  args: readonly string[],
  options: KubeletOptions,
): { readonly settings: KubeletFile; readonly recovery: RecoverySettings; readonly server: string } | StartError {
  const read: ReadFile = (path) => machineFiles(self.machine).get(path.slice(1));
  try {
    const flags = prefixed('failed to parse kubelet flag', () => parseFlags('kubelet', args));
    if (flags.has('pod-infra-container-image') && self.release.has('NoPodInfraContainerFlag'))
      throw new StartError('failed to parse kubelet flag: unknown flag: --pod-infra-container-image');
    const path = flags.get('config');
    const settings = mergeSettings(path ? loadKubeletFile(path, read) : {}, flags);
    const recovery = self.engine.leniency.ignoresRecoverySettings
      ? NO_RECOVERY_SETTINGS
      : readRecoverySettings(settings, flags, self.release);
    logIgnored(self, flags, settings, recovery);
    checkClientCa(settings, read, !refuses(self.engine.leniency, 4));
    const server = prefixed('failed to run Kubelet', () => readKubeconfig(flags, read));
    checkRuntime(settings, options.containerRuntimeEndpoint ?? CONTAINERD_SOCKET);
    return { settings, recovery, server };
  } catch (error) {
    if (error instanceof StartError) return error;
    throw error;
  }
}

function prefixed<T>(prefix: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof StartError ? new StartError(`${prefix}: ${error.message}`) : error;
  }
}

function logIgnored(self: Actor, flags: Flags, settings: KubeletFile, { read, ignored }: RecoverySettings): void {
  const report = (setting: string): void => writeLog(self, reportIgnored(self, setting));
  for (const [flag, value] of flags)
    if (!isSimulatedFlag(flag) && !read.includes(`--${flag}`)) report(`--${flag}=${value}`);
  for (const [field, value] of Object.entries(settings)) {
    const unknown = quote(`strict decoding error: unknown field "${field}"`);
    const lenient = `"Using lenient decoding as strict decoding failed" err=${unknown}`;
    if (!fieldType(field)) writeLog(self, klog(self.engine.nowUs, 'I', 'codec.go:100', lenient));
    else if (!isSimulatedField(field, value) && !read.includes(field)) report(`${field}: ${JSON.stringify(value)}`);
  }
  ignored.forEach(report);
  const authentication = settings['authentication'];
  if (fieldAt(authentication, 'anonymous', 'enabled') === true) report('authentication.anonymous.enabled: true');
}

function checkClientCa(settings: KubeletFile, read: ReadFile, acceptsEmpty: boolean): void {
  const path = fieldAt(settings, 'authentication', 'x509', 'clientCAFile');
  if (typeof path !== 'string' || path === '') return;
  const text = read(path);
  if (text !== undefined && (acceptsEmpty || text.includes('-----BEGIN CERTIFICATE-----'))) return;
  const invalid =
    text === ''
      ? `missing content for CA bundle "client-ca-bundle::${path}"`
      : 'error parsing CA bundle: data does not contain any valid RSA or ECDSA certificates';
  throw new StartError(
    `failed to construct kubelet dependencies: unable to load client CA file ${path}: ${text === undefined ? noSuchFile(path) : invalid}`,
  );
}

/** A kubelet without its own kubeconfig uses the bootstrap one to request a certificate. */
function readKubeconfig(flags: Flags, read: ReadFile): string {
  const own = flags.get('kubeconfig');
  const bootstrap = flags.get('bootstrap-kubeconfig');
  if (!own) throw new StartError("Kubeglass doesn't simulate a standalone kubelet. Set --kubeconfig.");
  if (read(own) !== undefined || !bootstrap) return prefixed('invalid kubeconfig', () => serverOf(own, read));
  return prefixed('unable to load bootstrap kubeconfig', () => serverOf(bootstrap, read));
}

function checkRuntime(settings: KubeletFile, socket: string): void {
  const endpoint = (settings['containerRuntimeEndpoint'] || `unix://${socket}`) as string;
  const path = endpoint.replace(/^unix:\/\//, '');
  // /var/run is a link to /run.
  if (path.replace(/^\/var/, '') === socket.replace(/^\/var/, '')) return;
  throw new StartError(
    `failed to run Kubelet: validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${path}: connect: no such file or directory"`,
  );
}

function* logRefusals(self: Actor, server: string, error: string): Process<void> {
  const { name } = self.machine;
  const reason = quote(`Post "${server}/api/v1/nodes": ${error}`);
  const text = `"Unable to register node with API server" err=${reason} node="${name}"`;
  for (;;) {
    writeLog(self, klog(self.engine.nowUs, 'E', 'kubelet_node_status.go:107', text));
    yield RETRY_US;
  }
}
