import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../app/i18n/index.ts';
import type { Size } from '../../../app/kit/look/geometry.ts';
import { hasQueueRow, PLAYED } from '../../../app/stage/layout/played.ts';
import { played } from '../../../app/stage/played-cards.ts';
import { store } from '../../../app/state/index.ts';
import { isReady, keyOf } from '../../../read-cluster/objects.ts';
import { memoryText } from '../../../app/ui/amounts.ts';
import { requestsOf } from '../../../read-cluster/pods.ts';
import type { Inputs } from '../logic/inputs.ts';
import { bind } from '../logic/moves.ts';
import { MoveButton } from './MoveButton.tsx';
import { actionFor } from './send-move.ts';

const bindAction = (podKey: string, node: string) =>
  actionFor(() => {
    const pod = store().world.object(podKey);
    return pod && bind(pod, node);
  });

/** What the next pod requests, and a button for each node with what that has free. The stage draws the queue's pods. */
export function SchedulerActions({ inputs: { nodes, unscheduled }, ...size }: Size & { readonly inputs: Inputs }) {
  const { t } = useTexts('roles');
  const selected = useStore(store().selection, (state) => state.selected?.key);
  useEffect(() => {
    played.setState({ bind: (podKey: string, node: string) => bindAction(podKey, node)?.() });
    return () => played.setState({ bind: undefined });
  }, []);
  const pod = unscheduled.find((one) => keyOf(one) === selected) ?? unscheduled[0];
  const { cpuMillicores = 0, memoryBytes = 0 } = pod?.pod?.requests ?? {};
  const cpuText = (millicores: number): string => t('cpu', { count: Math.round(millicores / 10) / 100 });
  const needs = [cpuText(cpuMillicores), ...(memoryBytes ? [memoryText(memoryBytes)] : [])].join(', ');
  const hasRows = hasQueueRow(size) && size.height >= PLAYED.head + PLAYED.queue + nodes.length * (PLAYED.row - 3);
  const isRoomy = hasRows || size.width >= 305;
  return (
    <>
      <p className={hasQueueRow(size) ? 'role-queue' : 'role-queue role-queue--brief'} data-empty={!pod}>
        {!pod
          ? t('allBound')
          : hasQueueRow(size)
            ? t('needs', { needs, name: pod.object.metadata.name!.split('-')[0]!.slice(0, 7) })
            : cpuText(cpuMillicores)}
      </p>
      <div className="role-list role-list--nodes nowheel" data-rows={hasRows}>
        {nodes.map(({ name, record, pods, taints }) => {
          const [{ allocatable }, used] = [record.node!, requestsOf(pods)];
          const memory = Math.max(0, allocatable.memoryBytes - used.memoryBytes);
          const cpu = cpuText(allocatable.cpuMillicores - used.cpuMillicores);
          const free = t('free', {
            amount: memory < memoryBytes ? memoryText(memory) : isRoomy ? cpu : cpu.replace(/[^-\d.]/g, ''),
          });
          const state = !isReady(record) ? 'NotReady' : taints.length > 0 ? t('tainted') : free;
          return (
            <MoveButton
              key={name}
              run={pod && bindAction(keyOf(pod), name)}
              aria-label={t('bind', { name })}
              aria-description={state}
              title={t('free', { amount: `${cpu}, ${memoryText(memory)}` })}
            >
              <b>{isRoomy ? t('bind', { name }) : name}</b> <span>{state}</span>
            </MoveButton>
          );
        })}
      </div>
    </>
  );
}
