import { useTexts } from '../../../app/i18n/index.ts';
import { inspect } from '../../../app/stage/interactions/actions.ts';
import { isOwnPod, keyOf, requestsOf } from '../../../app/state/objects.ts';
import { memoryText } from '../../../app/ui/amounts.ts';
import { isReady, type ObjectRecord } from '../../../protocol/index.ts';
import type { NodeInput } from '../logic/inputs.ts';
import { PodTile } from './PodTile.tsx';

interface BoardNodeProps {
  readonly node: NodeInput;
  /** The pod that is being dragged over it. */
  readonly dragged: ObjectRecord | undefined;
  /** Binds the selected pod to it. Undefined if there is none. */
  readonly onBind: (() => void) | undefined;
}

/** A node as the API server has it: its status, taints, pods and what they haven't requested. */
export function BoardNode({ node: { name, record, pods, taints }, dragged, onBind }: BoardNodeProps) {
  const { t } = useTexts('roles');
  const { allocatable, status } = record.node!;
  const used = requestsOf(pods);
  const share = (millicores: number): string => `${(100 * millicores) / (allocatable.cpuMillicores || 1)}%`;
  const keys = [...new Set(taints.map(({ key }) => key.replace('node.kubernetes.io/', '')))];
  return (
    <div
      className="board__node"
      role="group"
      tabIndex={-1}
      aria-label={name}
      data-node={name}
      data-place={`nodes/${name}`}
      data-over={!!dragged}
      data-ready={isReady(record)}
    >
      <p className="board__machine">
        <b>{name}</b> <span>{status}</span>
      </p>
      <div className="board__pods">
        {pods.filter(isOwnPod).map((pod) => (
          <PodTile key={keyOf(pod)} pod={pod} onClick={() => inspect({ kind: 'object', key: keyOf(pod) })} />
        ))}
      </div>
      <p className="board__free">
        {keys.length > 0 && (
          <strong title={taints.map(({ key, effect }) => `${key}:${effect}`).join('\n')}>
            {t('taints', { keys: keys.join(', ') })}{' '}
          </strong>
        )}
        {t('free', {
          cpu: t('cpu', { count: (allocatable.cpuMillicores - used.cpuMillicores) / 1_000 }),
          memory: memoryText(Math.max(0, allocatable.memoryBytes - used.memoryBytes)),
        })}
      </p>
      {onBind && (
        <button
          type="button"
          className="board__button"
          // The button goes away with the last pod, and the focus stays at its node.
          onClick={({ currentTarget }) => (currentTarget.parentElement!.focus(), onBind())}
        >
          {t('bind')}
        </button>
      )}
      <span className="board__meter">
        <i style={{ width: share(used.cpuMillicores) }} />
        {dragged && <i style={{ width: share(dragged.pod!.requests.cpuMillicores) }} />}
      </span>
    </div>
  );
}
