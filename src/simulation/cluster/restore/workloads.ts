import type { KubeObject } from '../../apimachinery/meta.ts';
import { generateName } from '../../apimachinery/names.ts';
import { sizeAnnotations } from '../../components/kube-controller-manager/deployment/annotations.ts';
import type { Backup } from './backup.ts';
import type { RunningNode } from './nodes.ts';
import type { Pattern } from './patterns.ts';

/** A pattern whose pod became Ready, so that other pods can be copied from it. */
type PodPattern = Pattern & { readonly pod: KubeObject; readonly record: object; readonly machine: object };

/** Writes a Deployment and its ReplicaSet, whose statuses report `running` replicas. */
export function putSets(backup: Backup, { workload, deployment, set }: Pattern, running: number): void {
  const { name, namespace = 'default', replicas } = workload;
  const wanted = {
    ...deployment,
    metadata: { ...deployment.metadata },
    spec: { ...deployment.spec, replicas },
    status: counted(deployment.status, running > 0 ? running : undefined),
  };
  backup.put(`/registry/deployments/${namespace}/${name}`, wanted);
  const annotations = { ...set.metadata.annotations, ...sizeAnnotations(wanted as never) };
  backup.put(`/registry/replicasets/${namespace}/${set.metadata.name}`, {
    ...set,
    metadata: { ...set.metadata, annotations },
    spec: { ...set.spec, replicas },
    status: counted(set.status, running),
  });
}

const counts = ['replicas', 'updatedReplicas', 'readyReplicas', 'availableReplicas', 'fullyLabeledReplicas'] as const;

/** Sets the replica counts in a status. With undefined, it removes them, as in a Deployment without pods. */
function counted(status: Record<string, unknown>, running: number | undefined): Record<string, unknown> {
  const next = { ...status };
  for (const field of counts) {
    if (!(field in status)) continue;
    if (running === undefined) delete next[field];
    else next[field] = running;
  }
  return next;
}

/** Creates the pods of one workload. */
export class RunningPods {
  private readonly names = new Set<string>();
  private readonly specs = new Map<RunningNode, object>();
  private readonly backup: Backup;
  private readonly pattern: PodPattern;

  constructor(backup: Backup, pattern: PodPattern) {
    this.backup = backup;
    this.pattern = pattern;
  }

  add(node: RunningNode): void {
    const { pod, record, machine } = this.pattern as Required<Pattern>;
    const { metadata, status } = pod!;
    const namespace = metadata.namespace!;
    const name = this.name(namespace, metadata.generateName!);
    const uid = this.backup.uid(`uid/${namespace}/${name}`);
    const { ip, containerIds } = node.runtime.add({ uid, name, namespace }, record!, machine!, (sandboxId) =>
      node.addresses.allocate(sandboxId, node.podCidr, this.backup.scatters)!,
    );
    const ids = new Map(
      record!.containers.map(({ status: { name: container } }, index) => [container, containerIds[index]]),
    );
    const containerStatuses = status.containerStatuses.map((one: { name: string; containerID: string }) => ({
      ...one,
      containerID: `${one.containerID.split('://')[0]}://${ids.get(one.name)}`,
    }));
    this.backup.put(`/registry/pods/${namespace}/${name}`, {
      ...pod!,
      metadata: { ...metadata, name, uid },
      spec: this.specOn(node),
      status: {
        ...status,
        hostIP: node.hostIPs[0].ip,
        hostIPs: node.hostIPs,
        podIP: ip,
        podIPs: [{ ip }],
        containerStatuses,
      },
    });
  }

  /** Pods of one template on one node share their spec. */
  private specOn(node: RunningNode): object {
    const known = this.specs.get(node);
    if (known) return known;
    const spec: object = { ...this.pattern.pod.spec, nodeName: node.name };
    this.specs.set(node, spec);
    return spec;
  }

  private name(namespace: string, base: string): string {
    for (;;) {
      const name = generateName(base, this.backup.chanceFor(`${namespace}/${base}`));
      if (this.names.has(name)) continue;
      this.names.add(name);
      return name;
    }
  }
}
