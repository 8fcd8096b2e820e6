import type { ObjectRecord } from '../../../protocol/index.ts';
import { controllerOf, templateOwnerOf } from '../../../read-cluster/owners.ts';
import { selects } from '../../../read-cluster/selectors.ts';
import { usesObject } from './index.ts';
import { store } from '../../state/index.ts';

/** Whether a pod is related to the selection, which can be its owner, a sibling pod or a Service that selects it. */
export function isRelated(record: ObjectRecord, selected: string, world = store().world): boolean {
  const [resource = '', namespace = '', name = ''] = selected.split('/');
  if (record.object.metadata.namespace !== namespace || name === '') return false;
  if (resource === 'replicasets') return controllerOf(record)?.name === name;
  if (resource === 'services') return selects(world.object(selected), record);
  if (resource === 'pods') {
    const chosen = world.object(selected);
    const owner = chosen && templateOwnerOf(world, chosen);
    return owner !== undefined && templateOwnerOf(world, record)?.key === owner.key;
  }
  if (!/^(deployments|statefulsets|daemonsets|jobs|cronjobs)$/.test(resource))
    return usesObject(world, record, selected);
  return templateOwnerOf(world, record)?.key === selected;
}
