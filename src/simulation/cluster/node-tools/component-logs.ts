import { quote } from '../../apimachinery/go-format.ts';
import { formatMicroTime } from '../../apimachinery/time.ts';
import type { Actor, Machine } from '../../engine/index.ts';
import { hostAddress, writeLog } from '../../linux/index.ts';
import type { Release } from '../../versions/index.ts';
import { IPVS_DEPRECATED } from '../../components/kube-proxy/program.ts';
import { releaseAtStart } from '../assembly/package-releases.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { openDataDirectory } from './etcd-data.ts';
import { proxySettings } from '../assembly/settings.ts';

/** An informational line in the component's own format: JSON for etcd, logfmt for runtimes, and otherwise klog. */
export function logLine({ component }: Actor, atUs: number, caller: string, msg: string, severity = 'I'): string {
  const ts = formatMicroTime(atUs);
  if (component === 'etcd') return JSON.stringify({ level: 'info', ts, caller, msg });
  if (/^(containerd|crio|dockerd|cri-dockerd)$/.test(component)) return `time="${ts}" level=info msg="${msg}"`;
  return `${severity}${ts.slice(5, 7)}${ts.slice(8, 10)} ${ts.slice(11, 26)}       1 ${caller}] ${msg}`;
}

type Message = readonly [caller: string, text: string];

function startMessages(
  { topology, assembly }: ClusterControl,
  actor: Actor,
  { gitVersion, has }: Release,
): readonly Message[] {
  const { component, machine } = actor;
  const mode = proxySettings(topology, assembly.kubeadmComponents, actor).mode ?? 'iptables';
  const address = hostAddress(machine.name);
  const serving = (at: string): Message => ['secure_serving.go:213', `Serving securely on ${at}`];
  const election: Message = ['leaderelection.go:257', `attempting to acquire leader lease kube-system/${component}...`];
  const messages: Readonly<Record<string, readonly Message[]>> = {
    etcd: [
      ['embed/etcd.go:311', 'starting an etcd server'],
      ['embed/serve.go:250', 'serving client traffic securely'],
    ],
    'kube-apiserver': [
      ['options.go:238', `external host was not specified, using ${address}`],
      ['server.go:143', `Version: ${gitVersion}`],
      serving('[::]:6443'),
    ],
    'kube-controller-manager': [
      ['controllermanager.go:185', `"Starting" version="${gitVersion}"`],
      serving('127.0.0.1:10257'),
      election,
    ],
    'kube-scheduler': [
      ['server.go:166', `"Starting Kubernetes Scheduler" version="${gitVersion}"`],
      serving('127.0.0.1:10259'),
      election,
    ],
    'kube-proxy': [
      ['server.go:698', `"Successfully retrieved node IP(s)" IPs=["${address}"]`],
      ['server_linux.go:170', `"Using ${mode} Proxier"`],
      ...(mode === 'ipvs' && has('IPVSDeprecated') ? [['server_linux.go:194', IPVS_DEPRECATED] as const] : []),
      ['server.go:497', `"Version info" version="${gitVersion}"`],
    ],
    kubelet: [
      ['server.go:520', `"Kubelet version" kubeletVersion="${gitVersion}"`],
      ['server.go:1287', '"Started kubelet"'],
    ],
    containerd: [['', 'starting containerd']],
  };
  return messages[component] ?? [];
}

/** What a component logs when it starts successfully. `start` counts its starts from 1. */
export const startLines = (
  cluster: ClusterControl,
  actor: Actor,
  atUs: number,
  start = actor.starts,
): readonly string[] =>
  startMessages(cluster, actor, releaseAtStart(actor, start)).map(([caller, text]) =>
    logLine(actor, atUs, caller, text),
  );

export const leadingLine = (actor: Actor, atUs: number): string =>
  logLine(actor, atUs, 'leaderelection.go:271', `successfully acquired lease kube-system/${actor.component}`);

/** What a component logs when it can't list or watch a resource, such as `services`. */
export function watchErrorLine(actor: Actor, atUs: number, resource: string, message: string): string {
  const cause = message === 'connection refused' ? 'dial tcp: connect: connection refused' : message;
  const error = quote(`Failed to watch ${resource} at the API server: ${cause}`);
  return logLine(actor, atUs, 'reflector.go:166', `"Unhandled Error" err=${error}`, 'E');
}

function eventLine(actor: Actor, key: string, about: string, params: Readonly<Record<string, unknown>>) {
  const { nowUs } = actor.engine;
  const line = (caller: string, text: string, severity?: string) => logLine(actor, nowUs, caller, text, severity);
  const pod = `pod="${about.replace('pods/', '')}"`;
  if (key === 'watch-failed') return watchErrorLine(actor, nowUs, about, String(params['message']));
  if (key === 'leading') return leadingLine(actor, nowUs);
  if (key.endsWith('.lost-lease')) return line('server.go:337', '"Leaderelection lost"', 'E');
  if (key.startsWith('kube-scheduler.bound'))
    return line('schedule_one.go:314', `"Successfully bound pod to node" ${pod} node="${String(params['node'])}"`);
  if (key === 'kube-scheduler.failed')
    return line('schedule_one.go:1056', `"Unable to schedule pod; no fit; waiting" ${pod}`);
  if (key === 'kube-apiserver.unauthorized')
    return line('authentication.go:74', '"Unable to authenticate the request"', 'E');
  if (key.startsWith('kube-apiserver.webhook-')) {
    const way = key.endsWith('ignored') ? 'open' : 'closed';
    return line(
      'dispatcher.go:217',
      `Failed calling webhook, failing ${way} ${String(params['webhook'])}: ${String(params['message'])}`,
      'W',
    );
  }
  if (key === 'kube-apiserver.client-expired')
    return line('authentication.go:74', `"Unable to authenticate the request" err="${String(params['message'])}"`, 'E');
  if (key === 'etcd.elected')
    return line('etcdserver/raft.go', `${actor.machine.name} became leader at term ${String(params['term'])}`);
  return key === 'kube-proxy.synced' ? line('proxier.go:822', '"SyncProxyRules complete" ipFamily="IPv4"') : undefined;
}

/**
 * Makes the components that kubeadm runs in pods on a machine write to their containers' logs.
 * Differs: control plane pods log their start, their leader election and their errors. kube-scheduler and kube-proxy
 * also log their main decisions, which real ones do only at `--v=2`.
 */
export function logComponents(cluster: ClusterControl, machine: Machine): void {
  const { hosts, kubeadmComponents } = cluster.assembly;
  for (const actor of hosts.get(machine.name)!.actors.filter((one) => kubeadmComponents?.holds(one))) {
    actor.onStart = () => {
      if (actor.component === 'etcd') openDataDirectory(cluster, actor);
      for (const line of startLines(cluster, actor, actor.engine.nowUs)) writeLog(actor, line);
    };
    actor.onLog = (key, about, params = {}) => {
      const line = eventLine(actor, key, about, params);
      if (line !== undefined) writeLog(actor, line);
    };
  }
}
