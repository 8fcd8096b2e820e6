import type { ObjectRecord } from '../protocol/index.ts';
import type { World } from '../world/world.ts';

/** The resources that aren't stored under their own names. */
const PREFIXES: Readonly<Partial<Record<string, string>>> = {
  nodes: 'minions',
  services: 'services/specs',
  endpoints: 'services/endpoints',
  ingresses: 'ingress',
  replicationcontrollers: 'controllers',
  customresourcedefinitions: 'apiextensions.k8s.io/customresourcedefinitions',
};

/** An object's key in etcd. A custom resource is stored under its group. */
export function etcdKeyOf(world: World, key: string, { resource, object }: ObjectRecord): string {
  const group = object.apiVersion.split('/')[0]!;
  const isCustom = world.object(`customresourcedefinitions/${resource}.${group}`) !== undefined;
  return `/registry/${isCustom ? `${group}/${resource}` : (PREFIXES[resource] ?? resource)}${key.slice(key.indexOf('/'))}`;
}
