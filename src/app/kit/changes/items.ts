import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { revisionsOf } from '../../../read-cluster/revisions.ts';
import { autoscalersOf } from '../../../read-cluster/workloads.ts';
import { formatNumber, type Translate } from '../../i18n/index.ts';
import { mayChange, store, voidsStorm } from '../../state/index.ts';
import { kubectl } from '../gestures/actions.ts';
import { autoscale, planAutoscale, replicasOf, stopAutoscaling } from './autoscale.ts';
import { canChangeLoad, loadSteps, rateTo, streamsOf, USERS, type LoadChange } from './load.ts';
import { openRelease } from './release.ts';
import { canDrain, canRemoveNode, removeNode } from './remove-node.ts';
import { runSteps } from './steps.ts';
import { referenceOf } from './targets.ts';

/** A menu item that changes the cluster. Its description says what it does, or why it's disabled. */
export interface ChangeItem {
  readonly id:
    'autoscale' | 'stopAutoscaling' | 'release' | 'restart' | 'rollBack' | 'send' | LoadChange | 'removeNode';
  readonly label: string;
  readonly description?: string;
  readonly disabled?: boolean;
  readonly danger?: boolean;
  readonly onSelect: () => void;
}

type Unlabeled = Omit<ChangeItem, 'label'>;

/** The everyday changes to the workload, Service, node or users with this key, for menus and the palette. */
export const changeItems = (key: string, t: Translate<'actions'>): readonly ChangeItem[] =>
  itemsOf(key, t).map((item) => ({ ...item, label: t(`label.${item.id}`) }));

function itemsOf(key: string, t: Translate<'actions'>): readonly Unlabeled[] {
  const { resource, name } = splitObjectKey(key);
  if (!mayChange(key)) return [];
  if (key === USERS) return loadItems(key, t);
  if (resource === 'nodes' && canRemoveNode(name)) {
    const description = t(canDrain(name) ? 'about.removeNode' : 'about.removeDeadNode');
    return [{ id: 'removeNode', description, danger: true, onSelect: () => void removeNode(name) }];
  }
  if (!store().world.object(key)) return [];
  if (resource === 'services') return loadItems(key, t);
  if (resource === 'daemonsets') return rolloutItems(key, t);
  return /^(deployments|statefulsets)$/.test(resource) ? [autoscaleItem(key, t), ...rolloutItems(key, t)] : [];
}

function autoscaleItem(key: string, t: Translate<'actions'>): Unlabeled {
  if (autoscalersOf(store().world, key).length > 0)
    return {
      id: 'stopAutoscaling',
      description: t('about.stopAutoscaling'),
      onSelect: () => void stopAutoscaling(key),
    };
  const { min, max, percent } = planAutoscale(key);
  const disabled = replicasOf(key) === 0;
  const description = disabled ? t('why.noReplicas') : t('about.autoscale', { min, max, percent });
  return { id: 'autoscale', description, disabled, onSelect: () => void autoscale(key) };
}

function rolloutItems(key: string, t: Translate<'actions'>): readonly Unlabeled[] {
  const { world } = store();
  const workload = world.object(key)!;
  const { object } = workload;
  const revisions = revisionsOf(world, workload);
  const paused = object['spec'].paused === true ? t('why.paused') : undefined;
  const item = (id: 'restart' | 'rollBack', verb: string, obstacle: string | undefined): Unlabeled => ({
    id,
    description: obstacle ?? t(object['spec'].updateStrategy?.type === 'OnDelete' ? 'about.onDelete' : `about.${id}`),
    disabled: obstacle !== undefined,
    onSelect: () => kubectl(`kubectl rollout ${verb} ${referenceOf(key)}`),
  });
  const isLocked = voidsStorm('image')(store().playback.getState()) && object.metadata.name === 'shop';
  const release = { id: 'release', description: t('about.release'), onSelect: () => openRelease(key) } as const;
  return [
    ...(isLocked ? [] : [release]),
    item('restart', 'restart', paused),
    item('rollBack', 'undo', revisions.length < 2 ? t('why.noRevision') : paused),
  ];
}

function loadItems(key: string, t: Translate<'actions'>): readonly Unlabeled[] {
  if (!canChangeLoad() || streamsOf(key).length === 0) return [];
  const item = (id: LoadChange): Unlabeled => {
    const count = rateTo(key, id);
    return {
      id,
      ...(count > 0 && { description: t('about.rate', { count, rate: formatNumber(count) }) }),
      disabled: count === rateTo(key),
      onSelect: () => void runSteps(loadSteps(key, id)),
    };
  };
  if (rateTo(key) > 0) return [item('more'), item('less'), item('stop')];
  const { type, clusterIP } = store().world.object(key)?.object['spec'] ?? {};
  const obstacle = type === 'ExternalName' ? t('why.externalName') : clusterIP === 'None' && t('why.headless');
  return [{ ...item('more'), id: 'send', ...(obstacle && { description: obstacle, disabled: true }) }];
}
