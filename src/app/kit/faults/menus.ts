// How the Break panel and the context menus offer faults. Neither is part of the first download.
import { translate } from '../../i18n/index.ts';
import { store, type Target } from '../../state/index.ts';
import type { IconName, MenuItem } from '../../ui/index.ts';
import type { FaultAction } from './fault.ts';
import { actionsOf, available, faults, type FaultTool, runFault, textOf } from './index.ts';
import { faultSubjectAt } from './fault-subjects.ts';

/** The tools that make sense in this cluster. */
export const faultTools = (): readonly FaultTool[] => [
  ...available().filter((type) => faults[type].icon),
  ...(store().world.isConcealed ? [] : (['repair'] as const)),
];

/** How the Break panel shows a tool. `needs` says what it can be used on, and `effect` what it does. */
export const describeTool = (tool: FaultTool): { icon: IconName; title: string; needs: string; effect: string } => ({
  icon: tool === 'repair' ? 'repair' : faults[tool].icon!,
  title: translate('rail')(`tools.${tool as 'repair'}.title`, { defaultValue: textOf(tool, 'name') }),
  needs: translate('rail')(`tools.${tool as 'repair'}.needs`),
  effect: translate('rail')(`tools.${tool as 'repair'}.effect`),
});

/**
 * The context menu items that break or repair a target. If a lesson's task is solved by one kind of fault, a component
 * offers only that one.
 */
export function faultMenuItems(target: Target): readonly MenuItem[] {
  const subject = faultSubjectAt(target);
  const { faults: taught = [] } = store().lesson.getState();
  const asked = available().filter(
    (type) => target.kind === 'actor' && taught.includes(type) && actionsOf(type, 'inject', subject).length > 0,
  );
  return available().flatMap((type) => {
    const { danger = false, shortcut } = faults[type];
    const item = (part: 'menu' | 'repair', actions: readonly FaultAction[]): MenuItem => {
      const { target: key, peer } = actions[0]!;
      const name = key.slice(key.lastIndexOf('/') + 1);
      return {
        id: `${type} ${part} ${name}`,
        label: textOf(type, part, { name, context: peer === '*' ? 'all' : undefined }),
        danger: danger && part === 'menu',
        ...(shortcut !== undefined && [key, `nodes/${key}`].includes(target.key) ? { shortcut } : {}),
        onSelect: () => actions.forEach(runFault),
      };
    };
    const injections = asked.length === 0 || asked.includes(type) ? actionsOf(type, 'inject', subject) : [];
    const repairs = actionsOf(type, 'repair', subject);
    return [
      ...injections.map((action) => item('menu', [action])),
      ...(repairs.length > 0 ? [item('repair', repairs)] : []),
    ];
  });
}
