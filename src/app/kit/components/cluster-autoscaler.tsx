import { useStore } from 'zustand';
import { inspectionOf } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import type { NowProps, ComponentDescriptor } from './descriptor.ts';
import { lazy } from '../../ui/lazy.tsx';

/** Says that machines are coming, or that the cloud refused. It counts them one scan late, so no number is shown. */
function Now({ actor, role }: NowProps) {
  const { t } = useTexts('stage');
  const cell = useAppStore().world.cell('actors', actor);
  const count = useStore(cell, (record) => inspectionOf(record, 'cluster-autoscaler')?.coming.length ?? 0);
  const isRefused = useStore(cell, (record) => Boolean(inspectionOf(record, 'cluster-autoscaler')?.problem));
  if (count > 0) return <b className="tone--wait component__now">{t('now.ordered')}</b>;
  return isRefused ? <b className="tone--bad component__now">{t('now.refused')}</b> : role;
}

export const clusterAutoscaler: ComponentDescriptor = {
  id: 'cluster-autoscaler',
  textKey: 'cluster-autoscaler',
  place: 'above',
  Now,
  Inside: lazy(() => import('./inside/AutoscalerInside.tsx').then((module) => module.AutoscalerInside)),
};
