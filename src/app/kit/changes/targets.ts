import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { currentNamespace, namespaceFlag, store } from '../../state/index.ts';

/** The namespaces of Kubernetes itself and of its add-ons. */
const SYSTEM = /^(kube-.*|.*-system|ingress-nginx|nginx-gateway|local-path-storage|tigera-operator)$/;

/** The keys of the user's own objects, with the current namespace first. A student in a class has only that one. */
export function ownKeys(resource: string): readonly string[] {
  const { world, playback } = store();
  const all = world.byResource
    .keys(resource)
    .filter((key) => key !== 'services/default/kubernetes')
    .toSorted();
  const isHere = (key: string): boolean => splitObjectKey(key).namespace === currentNamespace();
  const others = all.filter((key) => !isHere(key) && !SYSTEM.test(splitObjectKey(key).namespace));
  return [...all.filter(isHere), ...(playback.getState().isLocked ? [] : others)];
}

/** How kubectl refers to a workload: `deployment/web -n shop`. */
export function referenceOf(key: string): string {
  const { resource, namespace, name } = splitObjectKey(key);
  return `${resource.slice(0, -1)}/${name}${namespaceFlag(namespace)}`;
}

/** `namespace/name`, or only the name in the `default` namespace. */
export const qualifiedName = (key: string): string => key.replace(/^[^/]+\/(default\/)?/, '');
