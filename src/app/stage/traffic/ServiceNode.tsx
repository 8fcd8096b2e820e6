import type { Node, NodeProps } from '@xyflow/react';
import { memo } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { splitObjectKey } from '../../state/index.ts';
import { classNames } from '../class-names.ts';
import { useIsHighlighted, useSelected } from '../components/useActor.ts';
import { explain } from '../interactions/actions.ts';
import { useEndpoints } from './endpoints.ts';
import { useDescription } from './useDescription.ts';
import './traffic.css';

/** What a card needs for its status, for that and the word Service, and for each character of its name, in pixels. */
const [STATUS_WIDTH, KIND_WIDTH, CHARACTER_WIDTH] = [108, 178, 7.5];

const displayName = (key: string): string => {
  const { namespace, name } = splitObjectKey(key);
  return namespace === 'default' ? name : `${name}.${namespace}`;
};

/** The longest label that fits. The namespace is left out only if no other Service has the same name. */
function labelOf(key: string, keys: readonly string[], width: number): string {
  const [full, { name }] = [displayName(key), splitObjectKey(key)];
  const short = keys.some((other) => other !== key && other.endsWith(`/${name}`)) ? full : name;
  const fitting = [full, short].find(({ length }) => width >= KIND_WIDTH + CHARACTER_WIDTH * length);
  return fitting === undefined ? short : `Service ${fitting}`;
}

/** A Service. Its border is dashed because it is not a machine: its rules are on every node. */
export const ServiceNode = memo(function ServiceNode({
  id: key,
  data: { width },
}: NodeProps<Node<{ readonly width: number }>>) {
  const { t } = useTexts('stage');
  const selected = useSelected(key);
  const highlighted = useIsHighlighted(key);
  const address = useStore(
    useAppStore().world.cell('objects', key),
    (record): unknown => record?.object['spec']?.clusterIP,
  );
  const alias = useStore(useAppStore().world.cell('objects', key), (record) =>
    record?.object['spec']?.type === 'ExternalName' ? String(record.object['spec'].externalName) : undefined,
  );
  const { ready, total, dead } = useEndpoints(key);
  const element = useDescription<HTMLDivElement>(
    alias === undefined ? t('service.endpoints', { ready, total }) : t('service.alias', { name: alias }),
  );
  const label = useStore(useAppStore().world.byResource.cell('services'), (keys) => labelOf(key, keys, width));
  const hasRoom = width >= Math.max(160, STATUS_WIDTH + CHARACTER_WIDTH * label.length);
  const wide = width >= 620;
  const status =
    dead > 0
      ? t(wide ? 'service.dead' : 'service.deadShort', { count: ready, answer: ready - dead })
      : t(hasRoom ? 'service.answers' : 'service.answersShort', { count: ready });
  return (
    <div
      ref={element}
      className={classNames(
        'service',
        alias === undefined && (dead > 0 || ready === 0) && 'service--bad',
        selected && 'is-selected',
        highlighted && 'is-highlighted',
      )}
    >
      <b className="service__name mono" title={`Service ${displayName(key)}`}>
        {label}
      </b>
      {wide && typeof address === 'string' && (
        <span className="service__role">
          {address === 'None' ? t('service.headless') : t('service.role', { address })}
        </span>
      )}
      {wide && alias !== undefined && <span className="service__role">{t('service.alias', { name: alias })}</span>}
      <b className="service__endpoints">{alias === undefined ? status : 'CNAME'}</b>
    </div>
  );
});

/** Lists the Services that have no card. Choosing one opens it in the inspector. */
export const MoreServicesNode = memo(function MoreServicesNode({
  data: { keys },
}: NodeProps<Node<{ readonly keys: readonly string[] }>>) {
  const { t } = useTexts('stage');
  const label = t('service.more', { count: keys.length });
  return (
    <select
      className="service service--more nopan"
      aria-label={label}
      value=""
      onChange={(event) => explain({ kind: 'object', key: event.target.value })}
    >
      <option value="">{label}</option>
      {keys.map((key) => (
        <option key={key} value={key}>
          {displayName(key)}
        </option>
      ))}
    </select>
  );
});
