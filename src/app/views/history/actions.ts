import { Minus, Play, Plus, RefreshCw, Undo2, type LucideIcon } from 'lucide-react';
import { REVISION } from '../../../read-cluster/revisions.ts';
import { translate } from '../../i18n/index.ts';
import { kubectl } from '../../kit/gestures/actions.ts';
import { runScale } from '../../kit/changes/scale.ts';
import { mayChange, namespaceFlag } from '../../state/index.ts';
import type { Action } from './draw-header.ts';
import type { History } from './facts.ts';

/** The kubectl commands that change a workload. */
export function actionsOf({ workload: { resource, object }, nowUs }: History): Action[] {
  const t = translate('history');
  const { name = '', namespace = '', annotations } = object.metadata;
  if (!mayChange(`${resource}/${namespace}/${name}`)) return [];
  const target = `${resource.slice(0, -1)}/${name}`;
  const action = (
    icon: LucideIcon,
    label: 'up' | 'down' | 'restart' | 'undo' | 'run',
    words: string,
    run = kubectl,
  ): Action => {
    const line = `kubectl ${words}${namespaceFlag(namespace)}`;
    return { icon, name: t(`action.${label}`, { name }), description: line, onPress: () => run(line) };
  };
  if (resource === 'cronjobs')
    return [
      action(Play, 'run', `create job ${name.slice(0, 44)}-manual-${Math.floor(nowUs / 1_000)} --from=${target}`),
    ];
  const replicas: number | undefined = object['spec'].replicas;
  const actions: Action[] = [];
  const scale = (icon: LucideIcon, label: 'up' | 'down', to: number): Action =>
    action(
      icon,
      label,
      `scale ${target} --replicas=${to}`,
      (line) => void runScale(`${resource}/${namespace}/${name}`, to, line),
    );
  if (replicas !== undefined)
    actions.push(
      { ...scale(Minus, 'down', Math.max(0, replicas - 1)), label: t('replicas') },
      { ...scale(Plus, 'up', replicas + 1), label: String(replicas) },
    );
  if (/^(deployments|statefulsets|daemonsets)$/.test(resource))
    actions.push(action(RefreshCw, 'restart', `rollout restart ${target}`));
  if (Number(annotations?.[REVISION]) > 1 && resource === 'deployments')
    actions.unshift(action(Undo2, 'undo', `rollout undo ${target}`));
  return actions;
}
