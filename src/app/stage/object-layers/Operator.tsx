import { Database } from 'lucide-react';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import type { World } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { MoreList } from '../components/MoreNode.tsx';
import { useWorkloads } from '../desired-state/useWorkloads.ts';
import { bottomOf, styleOf } from '../../kit/look/geometry.ts';
import { ControlLoop } from './ControlLoop.tsx';
import { operatorRequests, ownedBy, specLines } from './facts.ts';
import { ObjectCard, PodSlots, type LayerProps } from './parts.tsx';
import { definitionsOf } from './choose-layer.ts';

/** Custom resources and what they own, in etcd, and the requests that a pod sends about them. */
export function Operator(props: LayerProps) {
  const { moment, area, objects, layout } = props;
  const { world } = moment;
  const { t } = useTexts('objectLayers');
  const height = layout.compact ? 18 : 24;
  const server = { ...area, y: bottomOf(area) - height, height };
  const definitionKey = definitionsOf(world).at(-1)!;
  const definition = world.object(definitionKey);
  const kind = objects[0]?.[1].object.kind ?? String(definition?.object['spec'].names.kind);
  const operator = operatorRequests(moment);
  return (
    <>
      <div
        className={classNames('card operator-store', objects.length > 1 && 'operator-store--full')}
        style={styleOf({ ...area, height: area.height - height - 4 })}
      >
        <b className="operator-store__name">
          <Database size={20} aria-hidden="true" />
          etcd
        </b>
        {objects.map(([key, record]) => (
          <CustomResource key={key} objectKey={key} record={record} world={world} />
        ))}
        {objects.length === 0 && definition && (
          <div className="operator-store__row">
            <ObjectCard objectKey={definitionKey} record={definition} className="stored-card">
              <code>kind: {kind}</code>
            </ObjectCard>
            <span className="operator-store__gap">{t('operator.noObjects', { kind })}</span>
          </div>
        )}
      </div>
      <div className="card operator-server" style={styleOf(server)}>
        <b>kube-apiserver</b>
        {!operator && objects.length > 0 && t('operator.unread', { kind })}
      </div>
      {operator && <ControlLoop {...props} {...operator} />}
    </>
  );
}

interface CustomResourceProps {
  readonly objectKey: string;
  readonly record: ObjectRecord;
  readonly world: World;
}

function CustomResource({ objectKey, record, world }: CustomResourceProps) {
  const { t } = useTexts('objectLayers');
  const [first, ...others] = ownedBy(world, record);
  const workload = useWorkloads().find(({ key }) => key === first);
  const pods = workload?.sets.flatMap((set) => set.pods) ?? [];
  const owned = world.object(first ?? '');
  const replicas: unknown = owned?.object['spec']?.replicas;
  return (
    <div className="operator-store__row">
      <ObjectCard objectKey={objectKey} record={record} className="stored-card stored-card--custom">
        <code>{specLines(record).join(', ')}</code>
      </ObjectCard>
      {owned ? (
        <>
          <span className="operator-store__owns">{t('operator.owns')}</span>
          <ObjectCard objectKey={first!} record={owned} className="stored-card">
            {typeof replicas === 'number' && <code>replicas: {replicas}</code>}
            <PodSlots
              pods={Array.from({ length: Math.max(pods.length, workload?.desired ?? 0) }, (_, at) => pods[at])}
            />
          </ObjectCard>
          {others.length > 0 && <MoreList isInline keys={others} label={t('more', { count: others.length })} />}
        </>
      ) : (
        <span className="operator-store__gap">{t('operator.ownsNothing')}</span>
      )}
    </div>
  );
}
