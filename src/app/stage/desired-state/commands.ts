import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { namespaceFlag } from '../../state/index.ts';
import type { ListedWorkload } from './workloads.ts';

const inNamespace = ({ namespace }: ListedWorkload): string => namespaceFlag(namespace);
const reference = ({ kind, name }: ListedWorkload): string => `${kind.toLowerCase()}/${name}`;

export const scaleCommand = (workload: ListedWorkload, replicas: number): string =>
  `kubectl scale ${reference(workload)} --replicas=${replicas}${inNamespace(workload)}`;

/** The characters of an image reference. None of them means anything to a shell. */
export const IMAGE_PATTERN = '[A-Za-z0-9][\\w.:@\\/\\-]*';

/** Each image must match `IMAGE_PATTERN`. `key` is the workload's. */
export function setImageCommand(key: string, containers: readonly { name: string; image: string }[]): string {
  const { resource, namespace, name } = splitObjectKey(key);
  const images = containers.map((container) => `${container.name}=${container.image}`).join(' ');
  return `kubectl set image ${resource.slice(0, -1)}/${name} ${images}${namespaceFlag(namespace)}`;
}
