// Data that a workload would lose later, when its pod is replaced. No run shows these, so they are only suspected.
import type { HostPathVolumeSource, Volume } from 'kubernetes-types/core/v1.d.ts';
import { editDistance } from '../../protocol/validation/nearest.ts';
import type { KubeObject } from '../../simulation/apimachinery/meta.ts';
import type { Cluster } from '../cluster.ts';
import type { Edit, Fix, Mistake, Side } from '../model.ts';
import { isSimilar, onlyOne } from '../names.ts';
import { along, append, at, change, inPod, set } from '../sides.ts';
import { type Program, programsIn, programsOf, serversOf, type Workload, workloadsIn } from '../workloads.ts';
import { mountsOf } from './mounts.ts';
import { claimsIn } from './storage.ts';

/** Where the official images keep their data. */
const DATA_DIRECTORIES = [
  [/^postgres:(1[89]|[2-9]\d)/, '/var/lib/postgresql'],
  [/^postgres(:|$)/, '/var/lib/postgresql/data'],
  [/^(mysql|mariadb)(:|$)/, '/var/lib/mysql'],
  [/^mongo(:|$)/, '/data/db'],
] as const;

const dataDirectoryOf = ({ container }: Program): string | undefined =>
  DATA_DIRECTORIES.find(([image]) => image.test(container.image ?? ''))?.[1];

/** A volume that just misses a database's directory, or has the one that PostgreSQL used before version 18. */
export function* dataMounts(cluster: Cluster): Generator<Mistake> {
  for (const program of programsIn(cluster)) {
    const name = dataDirectoryOf(program);
    const all = name ? mountsOf(cluster, program) : [];
    const isFormer = (path: string): boolean => name === '/var/lib/postgresql' && path === `${name}/data`;
    const near = all.find(({ mountPath }) => editDistance(mountPath, name!) <= 3 || isFormer(mountPath));
    if (
      !near ||
      all.some(({ mountPath }) => mountPath === name) ||
      program.settings.some(({ value }) => value.startsWith(near.mountPath))
    )
      continue;
    const side = near.at('mountPath');
    yield {
      rule: 'dataDirectory',
      variant: 'missed',
      values: { name },
      sides: [side, program.at('image')],
      assumes: 'intent',
      fixes: [along(change(side, name!), set(near.at('subPath'), near.subPath ?? 'data'))],
    };
  }
}

/** A database whose data directory is on no volume. */
function lacksVolume(program: Program): boolean {
  const [directory, { volumeMounts = [] }] = [dataDirectoryOf(program), program.container];
  const isMoved = program.settings.some(({ key }) => /PGDATA|datadir|dbpath/.test(key));
  return Boolean(directory) && !isMoved && !volumeMounts.some(({ mountPath }) => directory!.startsWith(mountPath));
}

/** Only a database's directory is known. A new disk has `lost+found` in its root, so the mount uses a `subPath`. */
function mounting(program: Program, name: string, ...more: readonly Edit[]): Fix[] {
  const mount = { name, mountPath: dataDirectoryOf(program), subPath: 'data' };
  const edits = [append(program.at('volumeMounts'), program.container.volumeMounts, mount), ...more];
  return lacksVolume(program) ? [{ label: 'mount', values: { name: mount.mountPath }, edits }] : [];
}

/** The claims and claim templates that a workload lists, and that none of its containers mounts. */
function* idleVolumes(cluster: Cluster, workload: Workload): Generator<Mistake> {
  const { object, spec } = workload;
  const templates: KubeObject[] = object.spec.volumeClaimTemplates ?? [];
  const sides = [
    ...templates.map((_, i) => at(object, `spec.volumeClaimTemplates.${i}.metadata.name`)),
    ...(spec.volumes ?? []).flatMap((one, i) =>
      one.persistentVolumeClaim ? inPod(workload, `volumes.${i}.name`) : [],
    ),
  ];
  const used = programsOf(cluster, workload).flatMap(({ container: { volumeMounts = [], volumeDevices = [] } }) =>
    [...volumeMounts, ...volumeDevices].map(({ name }) => name),
  );
  const servers = serversOf(cluster, workload);
  const writer = servers.find(lacksVolume) ?? servers[0];
  for (const [index, side] of sides.entries())
    if (side.value && !used.includes(side.value))
      yield {
        rule: 'unmounted',
        variant: index < templates.length ? 'template' : undefined,
        sides: [side, writer.at('image')],
        assumes: 'intent',
        fixes: mounting(writer, side.value),
      };
}

export function* unmountedClaims(cluster: Cluster): Generator<Mistake> {
  if (!cluster.source.files) return;
  const idle = workloadsIn(cluster).flatMap((workload) => [...idleVolumes(cluster, workload)]);
  yield* idle;
  // A pod that names a missing claim, or one that was rejected, may be the one that this claim is for.
  const mayBeUsed = cluster.source.files.added?.some(({ kind }) => kind === 'PersistentVolumeClaim');
  if (idle.length > 0 || mayBeUsed || cluster.source.files.rejected?.length) return;
  for (const { claim, users } of claimsIn(cluster)) {
    const { name = '', namespace } = claim.metadata;
    const near = programsIn(cluster).filter(({ workload, isLasting }) => isLasting && workload.namespace === namespace);
    const hasNoClaim = ({ workload }: Program): boolean =>
      !claimsIn(cluster).some((one) => one.users.includes(workload));
    const writer =
      near.filter(hasNoClaim).find(({ workload }) => isSimilar(name, workload.name)) ??
      onlyOne(near.filter(lacksVolume));
    if (users.length > 0 || !writer) continue;
    const volume = { name, persistentVolumeClaim: { claimName: name } };
    yield {
      rule: 'unmounted',
      variant: 'claim',
      sides: [at(claim, 'metadata.name'), writer.at('image')],
      assumes: 'intent',
      fixes: mounting(writer, name, append(inPod(writer.workload, 'volumes'), writer.workload.spec.volumes, volume)),
    };
  }
}

/** Paths that belong to the node, that hold nothing of lasting value, or that all nodes are likely to share. */
const NOT_DATA =
  /^\/((proc|sys|dev|etc|run|boot|lib|usr|var\/run|var\/lib\/(docker|containerd|kubelet))(\/|$)|(tmp\/?)?$)|\.sock$|\blogs?\b|cache|nfs|efs|shared/i;

const holdsData = ({ path, type = '' }: HostPathVolumeSource): boolean =>
  !NOT_DATA.test(path) && /^(Directory|$)/.test(type);

/** The `hostPath` behind a pod's volume, which may be that of its claim's PersistentVolume. */
function hostPathOf(cluster: Cluster, workload: Workload, volume: Volume): [Side, HostPathVolumeSource] | undefined {
  const index = workload.spec.volumes?.findIndex(({ name }) => name === volume.name);
  if (volume.hostPath) return [inPod(workload, `volumes.${index}.hostPath`), volume.hostPath];
  const claim = cluster.get('PersistentVolumeClaim', workload.namespace, volume.persistentVolumeClaim?.claimName ?? '');
  const bound = cluster.own('PersistentVolume').find(({ metadata }) => metadata.name === claim?.spec.volumeName);
  return bound?.spec.hostPath && !bound.spec.nodeAffinity
    ? [at(bound, 'spec.hostPath'), bound.spec.hostPath]
    : undefined;
}

/** Source: kubernetes.io, "Volumes", hostPath. */
export function* hostPaths(cluster: Cluster): Generator<Mistake> {
  const workers = cluster.ofKind('Node').filter(({ spec }) => !spec?.taints?.length);
  for (const workload of cluster.source.files && workers.length > 1 ? workloadsIn(cluster) : []) {
    const { object, spec, pods } = workload;
    const isPinned = spec.nodeName ?? spec.nodeSelector ?? spec.affinity?.nodeAffinity;
    // Nothing replaces a bare pod, a Job runs once, and a DaemonSet's pod stays on its node.
    if (isPinned || /^(Pod|Job|DaemonSet)$/.test(object.kind)) continue;
    const written = programsOf(cluster, workload)
      .flatMap(({ container }) => container.volumeMounts ?? [])
      .filter(({ readOnly, mountPath }) => !readOnly && !/\blogs?\b|\.sock$/.test(mountPath))
      .map(({ name }) => name);
    // Only a StatefulSet's pods have the volumes of its claim templates.
    const volumes: Volume[] = (pods[0]?.spec ?? spec).volumes ?? [];
    for (const volume of volumes.filter(({ name }) => written.includes(name))) {
      const [side, source] = hostPathOf(cluster, workload, volume) ?? [];
      if (!side || !holdsData(source!)) continue;
      const sides = [side, at(object, 'metadata.name')];
      yield { rule: 'hostPath', values: { path: source!.path }, sides, assumes: 'severalNodes' };
    }
  }
}

/** A simulated database runs only part of a real init script. */
export function* initScripts(cluster: Cluster): Generator<Mistake> {
  for (const program of programsIn(cluster)) {
    const mount = mountsOf(cluster, program).find(({ mountPath }) => mountPath.includes('docker-entrypoint-initdb.d'));
    if (mount && program.isReal) yield { rule: 'initScript', isNote: true, sides: [mount.at('mountPath')] };
  }
}
