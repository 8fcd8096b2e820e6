import { compareStrings } from '../../apimachinery/equality.ts';
import { kubeglassNote } from '../../contracts/support.ts';
import type { Machine } from '../../engine/index.ts';
import { MachineDisk, type Tool } from '../../userland/terminal/index.ts';
import { sharedTools } from '../../userland/tools/shared.ts';
import type { ClusterControl } from '../assembly/cluster-parts.ts';
import { type Content, contentsOf } from './disk-contents.ts';

const REFUSED = "Kubeglass doesn't simulate this change from the node";
/** The machine generates these files when they're read. */
const GENERATED = /^\/(proc\/meminfo|var\/log\/containers\/.*-[0-9a-f]{64}\.log)$/;
/** The directories that only the kubelet, the runtime and containers add files to. */
const MANAGED = /^\/var\/lib\/.*\/(kubernetes\.io~empty-dir|snapshots|overlay2?)\//;

/** A node's own files, together with its images, writable layers, emptyDirs and logs. */
class NodeDisk extends MachineDisk {
  /** How many times a file was kept because removing it isn't simulated. */
  refusals = 0;
  private readonly cluster: ClusterControl;

  constructor(cluster: ClusterControl, machine: Machine) {
    super(machine, () => cluster.engine.nowUs);
    this.cluster = cluster;
  }

  override read(path: string): string | undefined {
    const content = this.at(path);
    return content?.source?.[0].get(content.source[1]) ?? super.read(path) ?? (content && '');
  }

  override write(path: string, text: string, append = false): string | undefined {
    const content = this.at(path);
    if (!content) return GENERATED.test(path) || MANAGED.test(path) ? REFUSED : super.write(path, text, append);
    if (!content.remove) return REFUSED;
    if (!content.source) return append ? REFUSED : (this.remove(path), super.write(path, text));
    const [tree, name] = content.source;
    if (!append) tree.set(name, '').fill(name, 0);
    if (text.length > tree.roomBytes) return 'No space left on device';
    tree.set(name, tree.get(name)! + text).stamp(name, this.cluster.engine.nowUs);
    return undefined;
  }

  override remove(path: string): boolean {
    const content = this.at(path);
    if (!content && !GENERATED.test(path)) return super.remove(path);
    if (!content?.remove) return (this.refusals++, false);
    content.remove();
    this.cluster.onFault?.();
    return true;
  }

  override removeDirectory(path: string): void {
    for (const content of this.below(path)) if (content.bytes > 0 || content.remove) this.remove(content.path);
    super.removeDirectory(path);
  }

  override isFolder(path: string): boolean {
    return super.isFolder(path) || this.below(path).length > 0;
  }

  override list(path: string): string[] | undefined {
    const own = super.list(path);
    if (!own) return undefined;
    const names = this.below(path).map((content) => content.path.slice(path.length + 1).split('/')[0]);
    return [...new Set([...own, ...names])].filter(Boolean).sort(compareStrings);
  }

  override sizeOf(path: string): number {
    return this.at(path)?.bytes ?? super.sizeOf(path);
  }

  override changedAtUs(path: string): number {
    const source = this.at(path)?.source;
    return source?.[0].changedAtUs(source[1]) ?? super.changedAtUs(path);
  }

  private at(path: string): Content | undefined {
    return this.near(path).find((content) => content.path === path);
  }

  private below(path: string): readonly Content[] {
    return this.near(path).filter((content) => content.path.startsWith(`${path}/`));
  }

  private near(path: string): readonly Content[] {
    return /^\/(usr|var)\b/.test(path) ? [...contentsOf(this.machine)] : [];
  }
}

/** Undefined before revision 6, where `rm` on a node must not reach a pod's files. */
export const nodeDiskOf = (cluster: ClusterControl, machine: Machine): MachineDisk | undefined =>
  cluster.engine.leniency.ignoresCgroups ? undefined : new NodeDisk(cluster, machine);

/** `rm` on a node, which explains why it kept a file. */
export const rm: Tool = function* (call) {
  const refusals = (): number => (call.files instanceof NodeDisk ? call.files.refusals : 0);
  const before = refusals();
  const exitCode = yield* sharedTools.get('rm')!(call);
  if (refusals() === before) return exitCode;
  const kept =
    "removing system files, image layers, container logs and tmpfs files isn't simulated, so they were kept.";
  call.err(`${kubeglassNote(`${kept} Use crictl rmi, or delete the pod.`)}\n`);
  return exitCode;
};
