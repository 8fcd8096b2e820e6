// A teacher's own app: tiers that call each other, with users at the first one.
import { onTestFinished } from 'vitest';
import { LATEST_VERSION } from '../../src/protocol/index.ts';
import { workers, type WorkersOptions } from '../../src/protocol/scenarios/topology.ts';
import { startCluster } from './random-cluster.ts';

export interface Tier {
  readonly name: string;
  readonly kind?: 'Deployment' | 'StatefulSet' | 'DaemonSet' | 'Job' | 'Pod';
  readonly replicas?: number;
  /** A StorageClass, or a kind of volume that needs no claim. */
  readonly disk?: 'standard' | 'local' | 'emptyDir' | 'hostPath' | undefined;
  readonly cpu?: string;
  /** More fields of the pod's spec. */
  readonly spec?: object;
}

function objectsOf({ name, kind = 'Deployment', replicas = 1, disk, cpu = '50m', spec: more }: Tier): object[] {
  const [metadata, labels] = [{ name }, { app: name }];
  const isClaimed = disk === 'standard' || disk === 'local';
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, storageClassName: disk };
  const isTemplated = isClaimed && kind === 'StatefulSet';
  const source = isClaimed
    ? { persistentVolumeClaim: { claimName: name } }
    : { [disk!]: disk === 'hostPath' ? { path: '/data' } : {} };
  const container = {
    name: 'main',
    ...(kind === 'Job' ? { image: 'busybox', command: ['sleep', '900'] } : { image: 'nginx:1.27' }),
    resources: { requests: { cpu } },
    ...(disk && { volumeMounts: [{ name: 'data', mountPath: '/data' }] }),
  };
  const pod = {
    containers: [container],
    ...(disk && !isTemplated && { volumes: [{ name: 'data', ...source }] }),
    ...(kind === 'Job' && { restartPolicy: 'Never' }),
    ...more,
  };
  const spec = {
    template: { metadata: { labels }, spec: pod },
    ...(kind !== 'Job' && { selector: { matchLabels: labels } }),
    ...(/^(Deployment|StatefulSet)$/.test(kind) && { replicas }),
    ...(kind === 'StatefulSet' && { serviceName: name }),
    ...(isTemplated && { volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }] }),
  };
  return [
    isClaimed && !isTemplated && { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: claim },
    kind === 'Pod'
      ? { apiVersion: 'v1', kind, metadata: { name, labels }, spec: pod }
      : { apiVersion: kind === 'Job' ? 'batch/v1' : 'apps/v1', kind, metadata, spec },
    kind !== 'Job' && {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { selector: labels, ports: [{ port: 80 }] },
    },
  ].filter((one) => one !== false);
}

/** Opens a cluster in which the app runs, and users send it `rate` requests per second. */
export async function openOwnApp(tiers: readonly Tier[], nodes: Partial<WorkersOptions> = {}, rate = 2) {
  const options = { count: 2, zones: ['zone-a'], storage: true, kubernetesVersion: LATEST_VERSION, ...nodes };
  const cluster = await startCluster({ ...workers(options), dns: 'control-plane' });
  onTestFinished(() => cluster.close());
  const served = tiers.filter(({ kind }) => kind !== 'Job').map(({ name }) => name);
  const behaviors = served.slice(1).map((name, at) => ({ workload: served[at]!, calls: [`http://${name}`] }));
  if (behaviors.length > 0) await cluster.run({ type: 'behavior', behaviors });
  await cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: tiers.flatMap(objectsOf) }));
  await cluster.wait(60);
  if (served[0] && rate > 0) await cluster.run({ type: 'traffic', service: served[0], requestsPerSecond: rate });
  await cluster.wait(20);
  const pods = () => cluster.store.world.byResource.keys('pods').map((key) => cluster.store.world.object(key)!.object);
  /** The node of the first pod whose name starts like this. */
  const nodeOf = (name: string): string => pods().find((pod) => pod.metadata.name!.startsWith(name))!['spec'].nodeName;
  return { ...cluster, pods, nodeOf };
}
