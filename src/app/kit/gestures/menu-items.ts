import { isCordoned } from '../../../read-cluster/nodes.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { translate, type Translate } from '../../i18n/index.ts';
import { contributions } from '../../feature-api/index.ts';
import { mayChange, store, type Target } from '../../state/index.ts';
import type { MenuItem } from '../../ui/index.ts';
import { faultMenuItems } from '../faults/menus.ts';
import {
  closerLookOf,
  deleteObject,
  fault,
  inspect,
  kubectl,
  lookCloser,
  machineOf,
  processSwitch,
} from './actions.ts';
import { changeItems } from '../changes/items.ts';
import { drainLine } from '../changes/remove-node.ts';
import { isPickable, togglePicked } from './picked.ts';

/** The context menu of a target. Everything that a gesture can do has an item here. */
export function menuItems(target: Target, t: Translate<'stage'>): readonly MenuItem[] {
  const head: MenuItem[] = [
    { kind: 'label', id: 'name', label: target.kind === 'actor' ? target.key : splitObjectKey(target.key).name },
    { id: 'inspect', label: t('menu.inspect'), shortcut: 'Space', onSelect: () => inspect(target) },
  ];
  const look = closerLookOf(target);
  if (look) {
    const label = translate('views')('open', { figure: translate('views')(`figure.${look}`) });
    head.push({ id: 'look', label, shortcut: 'Enter', onSelect: () => lookCloser(target) });
  }
  if (target.kind === 'object' && isPickable(target.key))
    head.push({ id: 'pick', label: t('many.pick'), shortcut: 'Shift ⏎', onSelect: () => togglePicked(target.key) });
  return [...head, ...actionItems(target, t)];
}

/** The items that change a target, in sections that each start with a separator. */
export function actionItems(target: Target, t: Translate<'stage'>): readonly MenuItem[] {
  const changes = changeItems(target.key, translate('actions'));
  const isNode = target.key.startsWith('nodes/');
  const added = contributions('targetItems').flatMap((itemsOf) => itemsOf(target));
  return [
    ...section(
      'changes',
      changes.filter(({ danger }) => !danger),
    ),
    ...section('features', added),
    // A node's faults are many, and would push Drain out of sight.
    ...section('maintenance', isNode ? kubectlItems(target, t) : []),
    ...section('faults', faultMenuItems(target)),
    ...section('kubectl', [...(isNode ? [] : kubectlItems(target, t)), ...changes.filter(({ danger }) => danger)]),
    ...section('daemons', daemonItems(machineOf(target))),
  ];
}

const section = (id: string, items: readonly MenuItem[]): readonly MenuItem[] =>
  items.length === 0 ? [] : [{ kind: 'separator', id }, ...items];

/** Stops or starts a node's daemons, which a small card doesn't draw. */
function daemonItems(node: string | undefined): readonly MenuItem[] {
  const machine = store().world.get('machines', node ?? '');
  return (machine ? ['kubelet', machine.runtime ?? 'containerd', 'kube-proxy'] : []).flatMap((name) => {
    const key = `${node}/${name}`;
    const change = processSwitch({ kind: 'actor', key });
    const label = translate('faults')(change === 'stop' ? 'stop.menu' : 'start.repair', { name });
    return change ? { id: key, label, onSelect: () => fault(change, key) } : [];
  });
}

function kubectlItems(target: Target, t: Translate<'stage'>): readonly MenuItem[] {
  const { key } = target;
  const record = target.kind === 'object' ? store().world.object(key) : undefined;
  if (!record || !mayChange(key)) return [];
  const node = machineOf(target);
  if (node !== undefined) {
    const verb = isCordoned(record) ? 'uncordon' : 'cordon';
    return [
      { id: 'cordon', label: t(`menu.${verb}`), onSelect: () => kubectl(`kubectl ${verb} ${node}`) },
      {
        id: 'drain',
        label: t('menu.drain'),
        description: translate('actions')('drains'),
        onSelect: () => kubectl(drainLine(node)),
      },
    ];
  }
  return [
    {
      id: 'delete',
      label: t('menu.delete'),
      ...(record.resource === 'pods' && { shortcut: 'Del' }),
      danger: true,
      onSelect: () => deleteObject(key),
    },
    ...(record.resource === 'pods'
      ? [{ id: 'now', label: t('menu.deleteNow'), danger: true, onSelect: () => deleteObject(key, true) }]
      : []),
  ];
}
