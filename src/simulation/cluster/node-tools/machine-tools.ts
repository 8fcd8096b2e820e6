import { MAX_DETAILED_NODES } from '../../../protocol/records/fleet.ts';
import { Client } from '../../client-go/index.ts';
import { EtcdDisk } from '../../components/etcd/index.ts';
import type { KubeadmContext, MachineDirectory } from '../../components/kubeadm/index.ts';
import { type KubectlContext, runKubectl } from '../../components/kubectl/index.ts';
import type { Actor, Machine, Process } from '../../engine/index.ts';
import { hostAddress, machineFiles } from '../../linux/index.ts';
import { coreDnsManifest } from '../../userland/coredns/manifest.ts';
import { MachineDisk, readAll, type Tool, type ToolCall } from '../../userland/terminal/index.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { runtimeOf } from '../assembly/node-programs.ts';
import { writeKubeletFiles } from '../configuration/node-files.ts';
import { type PackageName, packageRelease } from '../assembly/package-releases.ts';
import { kubectlIo, readsInput } from '../kubectl/kubectl-io.ts';
import { collectNotes } from '../kubectl/object-notes.ts';
import { logComponents } from './component-logs.ts';
import { deleteDataDirectory } from './etcd-data.ts';
import { execInComponent } from './etcdctl.ts';
import { nodeTools, prepareNodeFiles } from './index.ts';
import { findKubeconfig } from './kubeconfig.ts';
import { kubeadmModule } from './lazy.ts';
import { runOn } from './machine-process.ts';

type KubectlTerminal = Pick<KubectlContext, 'edit' | 'keyboard'>;

/** Returns the tools that cluster machines have in addition to the standard ones. */
export function machineTools(
  cluster: ClusterControl,
  machine: Machine,
  download: KubectlContext['download'],
  terminalOf: (call: ToolCall) => KubectlTerminal,
): readonly (readonly [string, Tool])[] {
  if (!cluster.assembly.kubeadmComponents) writeKubeletFiles(machine, cluster.engine);
  const run =
    (name: PackageName, program: (self: Actor, call: ToolCall) => Process<number>): Tool =>
    (call) =>
      runOn(
        cluster.engine,
        machine,
        name,
        (self) => program(self, call),
        packageRelease(cluster.engine, machine, name),
      );
  return [
    ['kubectl', run('kubectl', (self, call) => kubectl(cluster, self, call, download, terminalOf(call)))],
    ...nodeTools(cluster, machine),
    ...(cluster.assembly.kubeadmComponents
      ? [['kubeadm', run('kubeadm', (self, call) => kubeadm(cluster, self, call))] as const]
      : []),
  ];
}

type KubeadmCall = Pick<ToolCall, 'words' | 'path' | 'out' | 'err' | 'input'>;

/** Runs kubeadm on a machine without a terminal. */
export function* silentKubeadm(
  cluster: ClusterControl,
  machine: Machine,
  args: readonly string[],
): Process<{ exitCode: number; stdout: string; stderr: string }> {
  let [stdout, stderr] = ['', ''];
  const call: KubeadmCall = {
    words: ['kubeadm', ...args],
    path: (name) => name,
    out: (text) => void (stdout += text),
    err: (text) => void (stderr += text),
    input: {
      isTerminal: false,
      *line() {
        return undefined;
      },
    },
  };
  prepareNodeFiles(cluster, machine);
  const exitCode = yield* runOn(cluster.engine, machine, 'kubeadm', (self) => kubeadm(cluster, self, call));
  return { exitCode, stdout, stderr };
}

function* kubeadm(cluster: ClusterControl, self: Actor, call: KubeadmCall): Process<number> {
  const { runKubeadm } = yield* kubeadmModule.load();
  const kubeadmComponents = cluster.assembly.kubeadmComponents!;
  logComponents(cluster, self.machine);
  kubeadmComponents.exec = (component, command, io) => execInComponent(cluster, component, command, io);
  kubeadmComponents.installing++;
  try {
    return yield* runKubeadm(contextOf(cluster, self, call), call.words.slice(1));
  } finally {
    kubeadmComponents.installing--;
  }
}

/**
 * Runs kubectl with the machine's kubeconfig. A bare machine has none before `kubeadm init`, and afterward the user
 * must copy it or set `KUBECONFIG`.
 */
function* kubectl(
  { assembly, topology }: ClusterControl,
  self: Actor,
  call: ToolCall,
  download: KubectlContext['download'],
  terminal: KubectlTerminal,
): Process<number> {
  const { files, input } = call;
  const { hasNoTerminalOnNodes } = self.engine.leniency;
  const found = findKubeconfig(call, assembly);
  if ('error' in found) return (call.err(`${found.error}\n`), 1);
  const client = new Client(self, assembly.connect(), {
    user: 'kubernetes-admin',
    userAgent: 'kubectl',
    qps: 50,
    burst: 300,
  });
  const notes = new Set<string>();
  const context = {
    client,
    download,
    ...collectNotes(notes, topology, assembly.hosts, assembly.apiserver.release),
    canListen: true,
    serverRelease: assembly.apiserver.release,
    ...found,
    ...kubectlIo(call, files),
    ...(hasNoTerminalOnNodes ? {} : terminal),
  };
  const isRead = hasNoTerminalOnNodes ? !input.isTerminal : readsInput(call.words.slice(1), input.isTerminal);
  const stdin = isRead ? yield* readAll(input) : undefined;
  const { exitCode } = yield* runKubectl(context, call.words.slice(1), stdin);
  for (const note of notes) call.err(`${note}\n`);
  return exitCode;
}

function contextOf(cluster: ClusterControl, self: Actor, call: KubeadmCall): KubeadmContext {
  const { assembly, supervisor, engine } = cluster;
  const kubeadmComponents = assembly.kubeadmComponents!;
  const apiEndpoints = assembly.apiEndpoints!;
  const { machine } = self;
  const { actors } = assembly.hosts.get(machine.name)!;
  const kubelet = actors.find(({ component }) => component === 'kubelet')!;
  return {
    self,
    address: hostAddress(machine.name),
    files: directoryOf(machine, () => engine.nowUs),
    absolutePath: (path) => call.path(path),
    kubeletConfiguration: () =>
      cluster.object('configmaps/kube-system/kubelet-config')?.data?.kubelet as string | undefined,
    out: (text) => call.out(text),
    err: (text) => call.err(text),
    line: () => call.input.line(),
    connect: (endpoint) => apiEndpoints.reach(endpoint, () => self),
    knows: (host) => apiEndpoints.knows(host),
    etcd: () => assembly.etcdMembers.filter((member) => !kubeadmComponents.isAbsent(member)),
    controlPlanes: () => [...kubeadmComponents.controlPlanes].map(({ name }) => name),
    unfit: actors.some(({ component }) => component === 'kube-apiserver')
      ? undefined
      : `with more than ${MAX_DETAILED_NODES} machines, only ${assembly.apiserver.machine.name} can run the control plane`,
    control(endpoint) {
      apiEndpoints.endpoint = endpoint ?? apiEndpoints.endpoint;
      kubeadmComponents.controlPlanes.add(machine);
      apiEndpoints.refresh();
      cluster.onFault?.();
    },
    runtime: () => runtimeOf({ actors })!,
    kubelet: { start: () => supervisor.start(kubelet), stop: () => supervisor.stop(kubelet) },
    dnsManifest: coreDnsManifest,
    forget() {
      kubeadmComponents.leave(machine);
      deleteDataDirectory(machine);
      const disk = EtcdDisk.of(machine);
      // If other control plane machines remain, they keep the cluster's data, and only this member's copy is erased.
      if (kubeadmComponents.controlPlanes.size > 0) disk.empty();
      else disk.restoreBackup(new Map(), engine.nowUs);
      disk.foundCluster();
      apiEndpoints.refresh();
      cluster.onFault?.();
    },
  };
}

function directoryOf(machine: Machine, nowUs: () => number): MachineDirectory {
  const disk = new MachineDisk(machine, nowUs);
  return {
    read: (path) => disk.read(path),
    write: (path, text) => void machineFiles(machine).set(path.slice(1), text),
    remove: (path) => void disk.remove(path),
    empty(path) {
      disk.removeDirectory(path);
      disk.makeDirectory(path);
    },
    list: (path) => disk.list(path) ?? [],
  };
}
