import type { Node, NodeProps } from '@xyflow/react';
import { Network } from 'lucide-react';
import { memo, useContext } from 'react';
import { useStore } from 'zustand';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { useIsHighlighted, useSelected } from '../components/useActor.ts';
import { LayersContext } from '../layers/layers.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { BESIDE_SERVICE_NAME } from '../layout/traffic.ts';
import { useHover } from '../../kit/gestures/useHover.ts';
import { useEndpoints } from './useEndpoints.ts';
import { useDescription } from './useDescription.ts';
import { displayName } from '../components/MoreNode.tsx';
import './traffic.css';

/** The widths of the word Service, and of the number of endpoints with its word, in pixels. */
const [KIND_WIDTH, STATUS_WIDTH] = [50, 70];
const ICON_WIDTH = 22;
const MIN_WIDTH_FOR_WORD = 180;

/** A Service. It isn't a machine: its rules are on every node. */
export const ServiceNode = memo(function ServiceNode({
  id: key,
  data: { width, label, isAlone },
}: NodeProps<Node<{ readonly width: number; readonly label: string; readonly isAlone: boolean }>>) {
  const { t } = useTexts('stage');
  const selected = useSelected(key);
  const highlighted = useIsHighlighted(key);
  const spec = useStore(useAppStore().world.cell('objects', key))?.object['spec'];
  const address: unknown = spec?.clusterIP;
  const alias = spec?.type === 'ExternalName' ? String(spec.externalName) : undefined;
  const port = spec?.type === 'NodePort' ? Number(spec.ports?.[0]?.nodePort) : 0;
  const { ready, total, expected, dead } = useEndpoints(key);
  const element = useDescription<HTMLDivElement>(
    alias === undefined ? t('service.endpoints', { ready, total }) : t('service.alias', { name: alias }),
  );
  const free = width - BESIDE_SERVICE_NAME - textWidth(label);
  const wide = width >= 500;
  const hasAddress = (useContext(LayersContext).addresses ?? (selected || highlighted)) && (dead === 0 || width >= 700);
  const { namespace } = splitObjectKey(key);
  // Cards of one width agree on this, unless a name is very long.
  const hasNamespace =
    width >= 400 &&
    namespace !== 'default' &&
    !label.includes('.') &&
    free >= KIND_WIDTH + STATUS_WIDTH + textWidth(namespace);
  const listed = t('service.answers', { count: ready });
  const silent = dead > 0 && t('service.dead', { count: dead });
  // It doesn't say that the others respond: a wrong port or a policy can stop their requests too.
  const status = silent ? t('service.deadShort', { count: ready, dead }) : listed;
  // Narrow cards all show a fraction, whatever their names, so that they can be compared.
  const hasWord =
    (isAlone || width >= MIN_WIDTH_FOR_WORD) && free >= STATUS_WIDTH + (dead > 0 && ready > 9 ? textWidth('00') : 0);
  const count = hasWord ? status : `${ready - dead}/${expected}`;
  return (
    <div
      ref={element}
      title={`Service ${displayName(key)}: ${alias ?? status}`}
      {...useHover(key)}
      className={classNames(
        'card service',
        alias === undefined && ((dead > 0 && !wide) || ready === 0) && 'service--bad',
        dead === 0 && ready > 0 && ready < expected && !hasWord && 'service--degraded',
        selected && 'is-selected',
        highlighted && 'is-highlighted',
      )}
    >
      {free >= KIND_WIDTH + STATUS_WIDTH + ICON_WIDTH && <Network size={15} aria-hidden="true" />}
      <b className="service__name">
        {free >= KIND_WIDTH + STATUS_WIDTH && 'Service '}
        {hasNamespace ? `${label}.${namespace}` : label}
      </b>
      {wide && hasAddress && typeof address === 'string' && (
        <span className="service__role">
          {address === 'None'
            ? t('service.headless')
            : port
              ? t('service.nodePort', { port })
              : t('service.role', { address })}
        </span>
      )}
      {wide && alias !== undefined && <span className="service__role">{t('service.alias', { name: alias })}</span>}
      <span className="service__endpoints">
        {alias !== undefined ? 'CNAME' : wide && silent ? `${listed}, ` : count}
        {wide && silent && <b>{silent}</b>}
      </span>
    </div>
  );
});
