import { translate, type Language } from '../../../i18n/index.ts';
import { faultTargetName, repairLabel, runFault, type FaultAction } from '../../../kit/faults/index.ts';
import { openRepairs } from '../../../kit/faults/repairs.ts';
import { processName } from '../../../kit/failures/stopped.ts';
import { strikeAll } from '../../../kit/gestures/actions.ts';
import type { Action } from '../../document/model.ts';

/** Machines come back together, as one action, and so do processes. */
const TOGETHER = ['power-on', 'start'] as const;

function labelOf(repairs: readonly FaultAction[], language: Language): string {
  const t = translate('status', language);
  const [{ fault, target }, count] = [repairs[0]!, repairs.length];
  if (repairs.every((one) => one.fault === 'power-on'))
    return t('powerOn', { node: target, count, context: count > 1 ? 'many' : undefined });
  if (count > 1) return t('repairAll');
  return fault === 'start'
    ? translate('faults', language)('start.repair', { name: processName(target) })
    : repairLabel(repairs[0]!);
}

/** Repairs whatever was broken on purpose, under the name that the fault's own menu has for it. Undefined if nothing is. */
export function repairAction(language: Language): Action | undefined {
  const repairs = openRepairs();
  const run = (): void => {
    for (const type of TOGETHER) {
      const targets = repairs.flatMap(({ fault, target }) => (fault === type ? target : []));
      if (targets.length > 0) strikeAll(type, targets);
    }
    repairs.filter(({ fault }) => !TOGETHER.some((type) => type === fault)).forEach(runFault);
  };
  const names = repairs.map(({ fault, target }) => faultTargetName(fault, target, language)).join(', ');
  const description =
    repairs.length > 1 && repairs.some(({ fault }) => fault !== 'power-on')
      ? translate('status', language)('repairs', { names })
      : undefined;
  return repairs[0] && { label: labelOf(repairs, language), description, run };
}
