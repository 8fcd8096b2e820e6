import { Database } from 'lucide-react';
import { useContext, type CSSProperties } from 'react';
import type { ApiRequestReading, ObjectRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import type { World } from '../../state/index.ts';
import { classNames } from '../class-names.ts';
import { MoreList } from '../components/MoreNode.tsx';
import { useWorkloads } from '../desired-state/useWorkloads.ts';
import { bottomOf, styleOf } from '../layout/geometry.ts';
import { useMotion, type Motion } from '../motion.ts';
import { ColorsContext, cssColor, versionOf } from '../workload-colors.ts';
import { isRefusal, operatorRequests, ownedBy, specLines } from './facts.ts';
import { ObjectCard, PodLink, PodSlots, type LayerProps } from './parts.tsx';
import { definitionsOf } from './subject.ts';

/** Custom resources and what they own, in etcd, and the requests that a pod sends about them. */
export function Operator(props: LayerProps) {
  const { moment, area, objects, layout } = props;
  const { world } = moment;
  const { t } = useTexts('subjects');
  const height = layout.compact ? 18 : 24;
  const server = { ...area, y: bottomOf(area) - height, height };
  const definitionKey = definitionsOf(world).at(-1)!;
  const definition = world.object(definitionKey);
  const kind = objects[0]?.[1].object.kind ?? String(definition?.object['spec'].names.kind);
  const operator = operatorRequests(moment);
  return (
    <>
      <div
        className={classNames('operator-store', objects.length > 1 && 'operator-store--full')}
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
      <div className="operator-server" style={styleOf(server)}>
        <b>kube-apiserver</b>
        {!operator && objects.length > 0 && t('operator.unread', { kind })}
      </div>
      {operator && <Requests {...props} {...operator} />}
    </>
  );
}

interface CustomResourceProps {
  readonly objectKey: string;
  readonly record: ObjectRecord;
  readonly world: World;
}

function CustomResource({ objectKey, record, world }: CustomResourceProps) {
  const { t } = useTexts('subjects');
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

/** The labels are beside the pod's arrow, on the side that has more room. Those that don't fit are left out. */
function Requests(props: LayerProps & NonNullable<ReturnType<typeof operatorRequests>>) {
  const { moment, layout, area, reach, pod, requests } = props;
  const [{ lane }, to, record] = [layout, reach(pod), moment.world.object(pod)];
  const color = useContext(ColorsContext).get(record ? versionOf(record) : '');
  if (!to || requests.length === 0) return null;
  const [x, y] = [to.line?.[0]?.x ?? 0, bottomOf(area)];
  const isLeft = x > lane.width / 2;
  const beside = { ...lane, x: isLeft ? 0 : x + 12, width: (isLeft ? x : lane.width - x) - 12 };
  return (
    <div style={{ '--subject': cssColor(color) } as CSSProperties}>
      <svg className={classNames('subject-lines', requests.every(isRefusal) && 'subject--refused')} aria-hidden="true">
        <PodLink from={{ x, y: y + 8 }} to={to} />
        {to.line && <polygon points="-7,11 7,11 0,0" transform={`translate(${x} ${y})`} />}
      </svg>
      <ul className="operator-requests" style={{ ...styleOf(beside), flexDirection: isLeft ? 'row-reverse' : 'row' }}>
        {requests.map((request) => (
          <Request key={request.part} request={request} />
        ))}
      </ul>
    </div>
  );
}

const nudge = (): Motion => 'nudge';

/** It moves each time that the request is sent again. */
function Request({ request }: { readonly request: ApiRequestReading }) {
  const { verb, resource, name, subresource, code, reason, atUs } = request;
  const look = isRefusal(request) ? 'subject--refused' : /^(get|list|watch)$/.test(verb) && 'subject-pill--read';
  return (
    <li ref={useMotion<HTMLLIElement, number>(atUs, nudge)}>
      <b className={classNames('subject-pill', look)}>
        {verb} {[resource, name, subresource].filter(Boolean).join('/')}
        {code >= 400 && `: ${reason} (${code})`}
      </b>
    </li>
  );
}
