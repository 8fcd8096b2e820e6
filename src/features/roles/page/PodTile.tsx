import type { ComponentProps } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { useWorkloadStyle, versionOf } from '../../../app/stage/workload-colors.ts';
import { isReady, nodeNameOf, type ObjectRecord } from '../../../protocol/index.ts';

/** A pod with its CPU request, or with its status once that is more important. */
export function PodTile({ pod, style, ...props }: { readonly pod: ObjectRecord } & ComponentProps<'button'>) {
  const { t } = useTexts('roles');
  const { name = '', generateName, labels, deletionTimestamp } = pod.object.metadata;
  const { status, requests } = pod.pod!;
  const state = deletionTimestamp
    ? 'leaving'
    : pod.object.status?.phase === 'Failed'
      ? 'failed'
      : isReady(pod)
        ? 'ready'
        : 'waiting';
  const cpu = t('cpu', { count: requests.cpuMillicores / 1_000 });
  const detail = state === 'ready' || nodeNameOf(pod) === '' ? cpu : status === 'Running' ? t('notReady') : status;
  const workload = generateName?.replace(`-${labels?.['pod-template-hash']}`, '').replace(/-$/, '') ?? name;
  return (
    <button
      type="button"
      className="board__pod"
      data-state={state}
      title={name}
      aria-label={`${name}, ${detail}`}
      style={{ ...useWorkloadStyle(versionOf(pod)), ...style }}
      {...props}
    >
      <b>{workload}</b>
      <span>{detail}</span>
    </button>
  );
}
