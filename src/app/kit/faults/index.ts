import { restoresNodeOrLink, type FaultType } from '../../../protocol/index.ts';
import { translate, type Language } from '../../i18n/index.ts';
import { store, type Target, voidsStorm } from '../../state/index.ts';
import type { Fault, FaultAction, FaultSubject } from './fault.ts';
import { cloudFaults, powerFaults, resourceFaults } from './machines.ts';
import { networkFaults } from './network.ts';
import { containerFaults, processFaults } from './processes.ts';
import { allFaultSubjects, faultSubjectAt } from './fault-subjects.ts';

export type { FaultAction } from './fault.ts';

/** Every fault, in the order of the menus. */
export const faults: Readonly<Record<FaultType, Fault>> = {
  ...powerFaults,
  ...processFaults,
  ...containerFaults,
  ...networkFaults,
  ...resourceFaults,
  ...cloudFaults,
};

/** An entry of the Break panel: a fault, or `repair`, which undoes any of them. */
export type FaultTool = FaultType | 'repair';

export function available(): readonly FaultType[] {
  if (store().playback.getState().isLocked || store().concealment.isChallenge) return [];
  // In a role, only a fault that stops heartbeats has an effect that can be seen.
  if (store().world.isConcealed) return ['power-off', 'cut'];
  const hasCloud = store().world.get('actors', 'outside/cloud') !== undefined;
  const canRestore = !voidsStorm('restore')(store().playback.getState());
  return (Object.keys(faults) as FaultType[]).filter(
    (type) => (hasCloud || !faults[type].needsCloud) && (canRestore || !restoresNodeOrLink(type)),
  );
}

/** Not every fault has every text, so the key can't be checked by type. `faults.test.tsx` checks it. */
export const textOf = (tool: FaultTool, part: string, values: object = {}): string =>
  translate('faults')(`${tool}.${part}` as 'stop.name', { ...values });

export const actionsOf = (fault: FaultType, how: 'inject' | 'repair', subject: FaultSubject): readonly FaultAction[] =>
  (faults[fault][how]?.(subject) ?? []).map((fields) => ({ fault, ...fields }));

function toolActions(tool: FaultTool, subjects: readonly FaultSubject[]): readonly FaultAction[] {
  const types = available().filter((type) => tool === 'repair' || tool === type);
  const how = tool === 'repair' ? 'repair' : 'inject';
  const actions = subjects.flatMap((subject) => types.flatMap((type) => actionsOf(type, how, subject)));
  // A link is found from both of its ends.
  return [...new Map(actions.map((action) => [commandText(action), action])).values()];
}

/** What a tool would do to a target, most likely first. Empty if it doesn't apply. */
export const faultsFor = (tool: FaultTool, target: Target): readonly FaultAction[] =>
  toolActions(tool, [faultSubjectAt(target)]);

/** Everything a tool can do right now. */
export const possibleFaults = (tool: FaultTool): readonly FaultAction[] => toolActions(tool, allFaultSubjects());

/** The action as a command, for notices and tooltips: `fault slow node-1 peer=kube-apiserver extraMs=500`. */
export const commandText = ({ fault, target, ...fields }: FaultAction): string =>
  [`fault ${fault} ${target}`, ...Object.entries(fields).map(([name, value]) => `${name}=${value}`)].join(' ');

export function runFault(action: FaultAction): void {
  void store().actAndNotify({ type: 'fault', ...action }, commandText(action));
}

/** How a repair is listed. Repairs differ, so each says what it does: "Unfreeze: kubelet on node-1". */
export const repairLabel = ({ fault, target }: FaultAction): string =>
  `${textOf(fault, 'repairName')}: ${faultTargetName(fault, target)}`;

/** A button's label for a fault or a repair, such as "Power off: node-2". Faults without a name show their command. */
export function actionLabel({ fault, target }: FaultAction): string {
  const name = textOf(fault, 'name', { defaultValue: textOf(fault, 'repairName', { defaultValue: '' }) });
  return name === '' ? commandText({ fault, target }) : `${name}: ${faultTargetName(fault, target)}`;
}

/** A readable name for the target of a fault, such as "kubelet on node-2". Several targets are separated by commas. */
export function faultTargetName(type: string, targets: string, language?: Language): string {
  const processName = (target: string): string => {
    const [node = '', process] = target.split('/');
    if (process === undefined) return target;
    return node === 'outside' ? process : translate('faults', language)('processOn', { process, node });
  };
  const nameOf = (faults as Partial<Record<string, Fault>>)[type]?.nameOf ?? processName;
  return targets.split(/, ?/).map(nameOf).join(', ');
}

/** A sentence about a fault that happened, for the status line and the timeline: "Powered off node-2." */
export function describeFault(type: string, target: string, language?: Language): string {
  if (!Object.hasOwn(faults, type)) return `${type} ${target}`;
  return translate('faults', language)(`${type as FaultType}.done`, { what: faultTargetName(type, target, language) });
}
