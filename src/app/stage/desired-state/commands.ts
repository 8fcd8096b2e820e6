import { namespaceFlag } from '../../state/index.ts';
import type { Workload } from './workloads.ts';

const inNamespace = ({ namespace }: Workload): string => namespaceFlag(namespace);
const reference = ({ kind, name }: Workload): string => `${kind.toLowerCase()}/${name}`;

export const scaleCommand = (workload: Workload, replicas: number): string =>
  `kubectl scale ${reference(workload)} --replicas=${replicas}${inNamespace(workload)}`;

/** The characters of an image reference. None of them means anything to a shell. */
export const IMAGE_PATTERN = '[A-Za-z0-9][\\w.:@\\/\\-]*';

/** `image` must match `IMAGE_PATTERN`. */
export const setImageCommand = (workload: Workload, image: string): string =>
  `kubectl set image ${reference(workload)} ${workload.container.name}=${image}${inNamespace(workload)}`;
