import { formatMicroTime } from '../../apimachinery/time.ts';
import { SERVICE_SUBNET } from '../../apimachinery/well-known.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import type { Actor, Process } from '../../engine/index.ts';
import { hostAddress } from '../../linux/index.ts';
import { certificateCheck } from './certificates.ts';
import { checkFiles, checkPodNetwork, checkValues } from './control-plane-files.ts';
import { etcdError } from './etcd-connection.ts';
import { type Flags, parseFlags } from './flags.ts';
import { withProxySettings } from './kube-proxy.ts';
import { kubeProxySettings } from './kube-proxy-support.ts';
import { kubeSchedulerSettings } from './kube-scheduler-support.ts';
import type { KubeadmComponents } from './kubeadm-components.ts';
import { dialError, kubeconfigExpiryUs, type ReadFile, serverOf } from './kubeconfig.ts';
import { commandFailed, klog, noSuchFile, StartError } from './messages.ts';
import { reportIgnored, settingNotesOf } from './setting-notes.ts';
import { readSettingsFile } from './settings-file.ts';
import { isTimingFlag, readTimings } from './timings.ts';

/** The pauses between kube-apiserver's attempts to reach etcd, which add up to its timeout of 20 s. */
const ETCD_RETRIES_US = [1_000_000, 2_000_000, 3_000_000, 5_000_000, 9_000_000];

/** etcd's container starts together with kube-apiserver's, which waits this long before it logs a failure. */
const ETCD_START_US = 1_000_000;

/** Flags that the simulation reads or checks, whatever their value. */
const READ_FLAG =
  /^(proxy-mode|ipvs-scheduler|controllers|cluster-cidr|data-dir|name|hostname-override|(listen|advertise)-client-urls|initial-(cluster|cluster-state|advertise-peer-urls)|listen-peer-urls|etcd-(servers|cafile|certfile|keyfile)|(\w+-)?kubeconfig|(peer-)?(cert|key|trusted-ca)-file|(client|root)-ca-file|kubelet-client-(certificate|key)|(tls|cluster-signing|service-account)-[\w-]*(cert|key)-file)$/;

/** Settings that describe what the simulation always does. */
const BUILT_IN = new Set(
  `allocate-node-cidrs=true allow-privileged=true authorization-mode=Node,RBAC bind-address=127.0.0.1
  client-cert-auth=true cluster-name=kubernetes config=/var/lib/kube-proxy/config.conf
  enable-admission-plugins=NodeRestriction enable-bootstrap-token-auth=true leader-elect=true
  listen-metrics-urls=http://127.0.0.1:2381 secure-port=6443 service-cluster-ip-range=${SERVICE_SUBNET}
  service-account-issuer=https://kubernetes.default.svc.cluster.local snapshot-count=10000
  use-service-account-credentials=true`.split(/\s+/),
);

/**
 * Reads the flags and files of a component that is about to start in a container, and logs what is wrong with them.
 * Returns the flags, or the exit code if the component can't start.
 * Differs: components check the names and types of all flags, but most flags have no effect, which the log and the terminal say.
 * Feature gate names aren't checked, and no usage text is printed.
 */
export function* readConfiguration(
  actor: Actor,
  args: readonly string[],
  io: ProgramIo,
  kubeadmComponents: KubeadmComponents,
): Process<Flags | number> {
  const { component, machine } = actor;
  const read: ReadFile = (path) => io.files.read(path);
  let flags: Flags | undefined;
  try {
    flags = parseFlags(component, args);
    checkValues(component, flags);
    checkFiles(flags, read);
    readKubeconfigs(actor, flags, io, kubeadmComponents);
    flags = readSettings(actor, flags, io, kubeadmComponents);
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    io.print(lastLine(component, error.message, flags !== undefined, io.nowUs()));
    return component === 'etcd' && !flags ? 2 : 1;
  }
  for (const [flag, value] of flags)
    if (!isSimulated(actor, flag, value, io)) io.print(reportIgnored(actor, `--${flag}=${value}`));
  if (component !== 'kube-apiserver') return flags;
  kubeadmComponents.certificateChecks.set(actor, certificateCheck(actor, kubeadmComponents));
  const connect = () => etcdError(machine, flags, read, kubeadmComponents, io.spec.leniency?.ignoresRecoverySettings);
  if (connect() !== undefined && etcdError(machine, flags, read, kubeadmComponents, true) === undefined)
    yield ETCD_START_US;
  for (const pauseUs of ETCD_RETRIES_US) {
    const error = connect();
    if (error === undefined) return flags;
    io.print(klog(io.nowUs(), 'W', 'logging.go:55', error));
    yield pauseUs;
  }
  const timeout = 'Error creating leases: error creating storage factory: context deadline exceeded';
  io.print(klog(io.nowUs(), 'F', 'instance.go:226', timeout));
  return 255;
}

function isSimulated({ component, machine }: Actor, flag: string, value: string, io: ProgramIo): boolean {
  if (flag === 'advertise-address') return value === hostAddress(machine.name);
  if (isTimingFlag(component, flag) || (flag === 'config' && component === 'kube-scheduler'))
    return !io.spec.leniency?.ignoresRecoverySettings;
  return READ_FLAG.test(flag) || BUILT_IN.has(`${flag}=${value}`);
}

/** Reads the configuration file and records the timings. Returns the flags that apply. Throws `StartError`. */
function readSettings(actor: Actor, flags: Flags, io: ProgramIo, { timings }: KubeadmComponents): Flags {
  const { component } = actor;
  const { ignoresKubeProxyMode, ignoresRecoverySettings } = io.spec.leniency ?? {};
  const isProxy = component === 'kube-proxy';
  if (isProxy ? ignoresKubeProxyMode : ignoresRecoverySettings) return flags;
  const onNote = (note: string): void => {
    io.print(note);
    settingNotesOf(actor.engine).add(note);
  };
  const path = flags.get('config');
  const file = path
    ? readSettingsFile(path, isProxy ? kubeProxySettings : kubeSchedulerSettings, io, onNote)
    : undefined;
  if (!ignoresRecoverySettings) timings.set(actor, readTimings(component, flags, file, onNote));
  return isProxy ? withProxySettings(flags, file, onNote) : flags;
}

/**
 * Reads the flags of the form `--name=value`, and ignores the other arguments. The component fails only if its pod
 * network is invalid or a file that it names under /etc/kubernetes is missing.
 */
export function readFlagsLeniently({ component }: Actor, args: readonly string[], io: ProgramIo): Flags | number {
  const flags = new Map(
    args.flatMap((word) => [...word.matchAll(/^--([^=]+)=(.*)$/gs)]).map(([, name, value]) => [name, value]),
  );
  try {
    checkPodNetwork(flags);
    const files = [...flags.values()].filter((value) => /^\/etc\/kubernetes\/.*\.(crt|key|pub|conf)$/.test(value));
    const missing = files.find((path) => io.files.read(path) === undefined);
    if (missing !== undefined) throw new StartError(noSuchFile(missing));
    return flags;
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    io.print(lastLine(component, error.message, true, io.nowUs()));
    return 1;
  }
}

function lastLine(component: string, error: string, hasFlags: boolean, nowUs: number): string {
  if (component !== 'etcd') return hasFlags ? commandFailed(nowUs, error) : `Error: ${error}`;
  if (!hasFlags) return error;
  const ts = formatMicroTime(nowUs);
  return JSON.stringify({ level: 'fatal', ts, caller: 'etcdmain/etcd.go:204', msg: 'discovery failed', error });
}

/** A component whose kubeconfig has a wrong address keeps running, but its requests are refused. */
function readKubeconfigs(actor: Actor, flags: Flags, io: ProgramIo, kubeadmComponents: KubeadmComponents): void {
  kubeadmComponents.misdirected.delete(actor);
  if (actor.component === 'kube-proxy') return;
  for (const flag of ['kubeconfig', 'authentication-kubeconfig', 'authorization-kubeconfig']) {
    const path = flags.get(flag);
    if (!path) continue;
    const read: ReadFile = (file) => io.files.read(file);
    const server = serverOf(path, read);
    if (flag === 'kubeconfig') kubeadmComponents.clientExpiryUs.set(actor, kubeconfigExpiryUs(read(path)!, read));
    const error = flag === 'kubeconfig' && dialError(server, kubeadmComponents);
    if (!error) continue;
    kubeadmComponents.misdirected.add(actor);
    const lease = `${server}/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${actor.component}?timeout=5s`;
    const text = `error retrieving resource lock kube-system/${actor.component}: Get "${lease}": ${error}`;
    io.print(klog(io.nowUs(), 'E', 'leaderelection.go:436', text));
  }
}
