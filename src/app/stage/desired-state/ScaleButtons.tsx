import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore, useMayChange } from '../../state/index.ts';
import { Icon } from '../../ui/index.ts';
import { runScale } from '../../kit/changes/scale.ts';
import { openMenuFrom } from '../../kit/gestures/useContextMenu.ts';
import { scaleCommand } from './commands.ts';
import { useWorkloads } from './useWorkloads.ts';
import { contains, type ListedWorkload } from './workloads.ts';
import { useEarlier } from '../useEarlier.ts';

interface ScaleButtonsProps {
  readonly workload: ListedWorkload;
}

export const useIsScalable = ({ key, kind }: ListedWorkload): boolean =>
  useMayChange(key) && /^(Deployment|StatefulSet|ReplicaSet)$/.test(kind);

/** For the inspector on a phone: the buttons of the selected workload, or of all that etcd stores. */
export function ScaleRows() {
  const selected = useStore(useAppStore().selection, (state) => state.selected?.key ?? '');
  return useWorkloads()
    .filter((one) => (contains(one, selected) && !selected.startsWith('pods/')) || selected.endsWith('/etcd'))
    .map((workload) => <ScaleRow key={workload.key} workload={workload} />);
}

function ScaleRow({ workload }: ScaleButtonsProps) {
  const { t } = useTexts('mechanism');
  if (!useIsScalable(workload)) return null;
  return (
    <p className="scale-row">
      <b>{workload.label}</b> {t('ready', { ready: workload.ready, desired: workload.desired })}
      <ScaleButtons workload={workload} />
    </p>
  );
}

/** Runs `kubectl scale` with one replica more or less, or opens the workload's menu. */
export function ScaleButtons({ workload }: ScaleButtonsProps) {
  const { t } = useTexts('mechanism');
  const store = useAppStore();
  const { label: name, desired } = workload;
  const before: number = useEarlier(workload.key)?.object['spec'].replicas ?? desired;
  // A second click can come before etcd has the first one, so it counts from what was last asked for.
  const requested = useRef<number>(undefined);
  const [asked, setAsked] = useState<number>();
  const request = (replicas: number | undefined): void => setAsked((requested.current = replicas));
  useEffect(() => {
    if (requested.current === desired) request(undefined);
  }, [desired]);
  const scale = async (step: number): Promise<void> => {
    // A step's moment may show an earlier count.
    store.stepView.leave();
    const current: number = store.world.object(workload.key)?.object['spec'].replicas ?? desired;
    const replicas = Math.max(0, (requested.current ?? current) + step);
    request(replicas);
    const isScaled = await runScale(workload.key, replicas, scaleCommand(workload, replicas), store);
    if (!isScaled || requested.current === replicas) request(undefined);
  };
  const button = (step: 1 | -1) => (
    <button
      type="button"
      className="workload__scale"
      aria-label={t(step > 0 ? 'scaleUp' : 'scaleDown', { name })}
      title={scaleCommand(workload, Math.max(0, desired + step))}
      disabled={desired + step < 0}
      onClick={() => void scale(step)}
    >
      <Icon name={step > 0 ? 'plus' : 'minus'} size={14} />
    </button>
  );
  return (
    <span className="workload__controls">
      {button(-1)}
      <b className="workload__replicas" title={t('desiredReplicas')}>
        {before !== desired && <s className="workload__before" data-text={before} />}
        {desired}
        {asked !== undefined && asked !== desired && (
          <span
            className="tag tone--wait workload__asked"
            title={t('askedReplicas')}
            data-text={`${desired} → ${asked}`}
          />
        )}
      </b>
      {button(1)}
      <button
        type="button"
        className="workload__scale"
        aria-haspopup="menu"
        aria-label={t('actionsFor', { name })}
        title={t('actionsFor', { name })}
        onClick={openMenuFrom}
      >
        <Icon name="more" size={14} />
      </button>
    </span>
  );
}
