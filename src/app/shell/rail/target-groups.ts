import { groupBy } from '../../../protocol/collections.ts';
import { translate } from '../../i18n/index.ts';
import { componentOf, components } from '../../kit/components/index.ts';
import { possibleFaults, type FaultAction, type FaultTool } from '../../kit/faults/index.ts';
import { store } from '../../state/index.ts';

/** A target by its plain name, under a heading. Lower ranks are listed first. */
export interface ListedTarget {
  readonly action: FaultAction;
  readonly name: string;
  readonly heading: string;
  readonly rank: number;
}

/** A target is `node`, `node/component` or `namespace/pod/container`. */
function describeTarget(action: FaultAction): ListedTarget {
  const [t, { world }] = [translate('rail'), store()];
  const [place = '', part, container] = action.target.split('/');
  const role = world.get('machines', place)?.role;
  const late = role === 'worker' ? 0 : 1;
  if (part === undefined)
    return { action, name: place, heading: t(`targets.${role ? 'nodes' : 'outside'}`), rank: late };
  if (container !== undefined) {
    const name = world.object(`pods/${place}/${part}`)?.object['spec'].containers[1] ? `${part} (${container})` : part;
    return { action, name, heading: t('targets.pods', { place }), rank: 0 };
  }
  const { textKey = part, place: area } = componentOf(part) ?? {};
  const name = t(`targets.${textKey as 'cni'}`, { defaultValue: part });
  if (place === 'outside') return { action, name, heading: t('targets.outside'), rank: 5 };
  if (area !== 'above' && area !== 'door') return { action, name, heading: t('targets.on', { place }), rank: 3 + late };
  const hasOthers = world.machinesByRole.count('control-plane') > 1;
  const instance = hasOthers ? translate('faults')('processOn', { process: name, node: place }) : name;
  return { action, name: instance, heading: t('targets.controlPlane'), rank: 2 };
}

/** Components keep the stage's order, before those that the stage doesn't show. */
function orderOf({ action }: ListedTarget): number {
  const index = components.findIndex(({ id }) => id === action.target.split('/')[1]);
  return index < 0 ? components.length : index;
}

/** A tool's targets by heading, the usual ones first: nodes, the control plane, and then what runs on each node. */
export function targetGroups(tool: FaultTool): readonly (readonly [string, readonly ListedTarget[]])[] {
  const targets = possibleFaults(tool).map(describeTarget);
  targets.sort((a, b) => a.rank - b.rank);
  const groups = [...groupBy(targets, ({ heading }) => heading)];
  return groups.map(([heading, group]) => [heading, group.sort((a, b) => orderOf(a) - orderOf(b))]);
}
