// The commands behind the buttons of the Storage and Configuration views.
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { topOwnerKeyOf } from '../../../read-cluster/owners.ts';
import { namespaceFlag, type World } from '../../state/index.ts';
import { isOld, type ConfigFacts } from './config-facts.ts';
import { entriesOf } from './draw-parts.ts';
import { containersOf } from './pods.ts';
import type { StorageFacts } from './storage-facts.ts';

const quote = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** Creates a new file in the claim's folder. Undefined if no pod has the claim mounted. */
export function writeCommand({ pods }: StorageFacts): string | undefined {
  const pod = pods.findLast(({ deletedAtUs, folders }) => deletedAtUs === undefined && folders.at(-1)?.listing);
  const folder = pod?.folders.at(-1);
  if (!pod || folder?.kind !== 'claim' || !folder.listing) return undefined;
  const { name, namespace = '' } = pod.record.object.metadata;
  const isOnly = containersOf(pod.record).every((one) => one.name === folder.container);
  const taken = entriesOf(folder.listing);
  let number = 1;
  while (taken.includes(`note-${number}.txt`)) number++;
  const container = isOnly ? '' : ` -c ${folder.container}`;
  return `kubectl exec ${name}${namespaceFlag(namespace)}${container} -- touch ${quote(`${folder.path}/note-${number}.txt`)}`;
}

export function patchCommand({ key }: ConfigFacts, entry: string, value: string): string {
  const { name, namespace } = splitObjectKey(key);
  return `kubectl patch configmap ${name}${namespaceFlag(namespace)} -p ${quote(JSON.stringify({ data: { [entry]: value } }))}`;
}

/** Restarts the workloads whose pods can't get the new value otherwise. Undefined if there are none. */
export function restartCommand(world: World, { key, readers }: ConfigFacts): string | undefined {
  const workloads = readers
    .filter(({ holdings }) => holdings.some((holding) => isOld(holding) && holding.kind !== 'file'))
    .map(({ record }) => splitObjectKey(topOwnerKeyOf(world, record)))
    .filter(({ resource }) => /^(deployments|statefulsets|daemonsets)$/.test(resource))
    .map(({ resource, name }) => `${resource.slice(0, -1)}/${name}`);
  const flag = namespaceFlag(splitObjectKey(key).namespace);
  return workloads.length > 0 ? `kubectl rollout restart ${[...new Set(workloads)].join(' ')}${flag}` : undefined;
}

const deployment = (name: string, container: string, volume: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        ${container}
      volumes: [${volume}]
`;

export const STORAGE_EXAMPLE = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
${deployment('notes', 'volumeMounts: [{name: data, mountPath: /data}]', '{name: data, persistentVolumeClaim: {claimName: data}}')}`;

const USES_THEME = `env: [{name: COLOR, valueFrom: {configMapKeyRef: {name: theme, key: color}}}]
        volumeMounts: [{name: theme, mountPath: /config}]`;

export const CONFIG_EXAMPLE = `apiVersion: v1
kind: ConfigMap
metadata: {name: theme}
data: {color: blue}
---
${deployment('site', USES_THEME, '{name: theme, configMap: {name: theme}}')}`;
