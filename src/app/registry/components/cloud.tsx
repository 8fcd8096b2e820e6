import { useStore } from 'zustand';
import { inspectionOf } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { lazy } from '../../ui/lazy.tsx';
import type { NowProps, ComponentDescriptor } from './descriptor.ts';
import { useAppStore } from './use-app-store.ts';

/** What the cloud runs for the cluster, or a warning when the machine quota is used up. */
function Now({ actor, role }: NowProps) {
  const { t } = useTexts('stage');
  const state = inspectionOf(useStore(useAppStore().world.cell('actors', actor)), 'cloud');
  if (!state) return role;
  const { machines, machineQuota, loadBalancers } = state;
  if (machines >= machineQuota) return <b className="tone--wait">{t('now.quota')}</b>;
  return t('now.cloud', { machines, loadBalancers });
}

export const cloud: ComponentDescriptor = {
  id: 'cloud',
  textKey: 'cloud',
  place: 'outside',
  unbreakable: false,
  Now,
  Inside: lazy(() => import('./inside/CloudInside.tsx').then((module) => module.CloudInside)),
};
