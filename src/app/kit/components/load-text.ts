import type { LoadReading } from '../../../protocol/index.ts';
import { translate } from '../../i18n/index.ts';
import { percentOf } from '../../state/queries/traffic.ts';

/** A pod's CPU use and its queue, in words. */
export function describeLoad(load: LoadReading): string {
  const t = translate('stage');
  const cpu = t(`load.${load.basis}`, { percent: percentOf(load), basis: load.basisMillicores });
  return load.waiting > 0 ? `${cpu}, ${t('load.waiting', { count: load.waiting })}` : cpu;
}
