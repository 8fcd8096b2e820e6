import type { ContainerStatus } from 'kubernetes-types/core/v1.d.ts';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { Behavior } from '../../../protocol/behaviors/behavior.ts';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { topOwnerKeyOf } from '../../../read-cluster/owners.ts';
import { useTexts } from '../../i18n/index.ts';
import { keyOf, splitObjectKey } from '../../../read-cluster/objects.ts';
import { store } from '../../state/index.ts';
import { BehaviorForm } from './BehaviorForm.tsx';
import { isStandIn, specOf } from '../../../read-cluster/containers.ts';
import { wantedForm } from './edit-behavior.ts';
import './behavior.css';

/** A form for each of a pod's containers that is a stand-in or a placeholder, or that has a behavior. */
export function PodBehaviors({ pod }: { readonly pod: ObjectRecord }) {
  const statuses: readonly ContainerStatus[] = pod.object['status']?.containerStatuses ?? [];
  return statuses.map((status) => <ContainerBehavior key={status.name} pod={pod} status={status} />);
}

function ContainerBehavior({ pod, status }: { readonly pod: ObjectRecord; readonly status: ContainerStatus }) {
  const { t } = useTexts('behavior');
  const { world } = store();
  const key = `${keyOf(pod)}/${status.name}`;
  const json = useStore(world.cell('readings', `${key}/calls`), (one) =>
    one?.type === 'calls' ? JSON.stringify(one.settings) : undefined,
  );
  const isUnknown = useStore(world.cell('readings', key), (one) => one?.type === 'container' && one.isUnknownImage);
  const element = useRef<HTMLDetailsElement>(null);
  const isWanted = useStore(wantedForm, (wanted) => wanted === keyOf(pod));
  useEffect(() => {
    if (!element.current || wantedForm.getState() === '' || !isWanted) return;
    element.current.open = true;
    element.current.scrollIntoView({ block: 'start' });
    wantedForm.setState('', true);
  }, [isWanted]);
  const hasProgram = !isStandIn(status) && !isUnknown;
  if (hasProgram && !json) return null;
  const { namespace, name } = splitObjectKey(topOwnerKeyOf(world, pod));
  const settings = JSON.parse(json ?? '{}') as Behavior;
  const current = settings.workload
    ? settings
    : { ...settings, workload: `${namespace}/${name}`, image: specOf(pod, status).image };
  return (
    <details ref={element} className="behavior" open={!hasProgram}>
      <summary>{t('title', { name: status.name })}</summary>
      <p className="soft">
        {isUnknown && t('unknown')} {t('scope', { name })}
      </p>
      <BehaviorForm key={JSON.stringify(current)} current={current} hasProgram={hasProgram} />
    </details>
  );
}
