import type { Node, NodeProps } from '@xyflow/react';
import { Network } from 'lucide-react';
import { memo, useContext } from 'react';
import { useStore } from 'zustand';
import { endpointsOf, type Endpoint } from '../../../read-cluster/endpoints.ts';
import { nameIn, splitObjectKey } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { useIsHighlighted, useSelected } from '../components/useActor.ts';
import { LayersContext } from '../layers/layers.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { ColorsContext, versionOf, workloadStyle } from '../../kit/look/workload-colors.ts';
import { useHover } from '../../kit/gestures/useHover.ts';
import { useRevision } from '../desired-state/useWorkloads.ts';
import { TrafficContext } from './backends.ts';
import { useDescription } from './useDescription.ts';
import { displayName } from '../components/MoreNode.tsx';
import './traffic.css';

/** The widths of a card's padding and gap, of the word Service and of its icon, in pixels. */
const [PADDING, KIND_WIDTH, ICON_WIDTH] = [26, 52, 22];
/** The distance from one endpoint's square to the next. With less room than `least`, a number replaces them. */
const PITCH = { least: 8, most: 16 };
const MAX_SQUARES = 24;
/** The room that is kept for the endpoints, so that a card's name doesn't change with their number. */
const ENDPOINTS_WIDTH = 36;
/** From these widths, a card also says in words how many endpoints it has, and then what the Service does. */
const [WITH_COUNT, WITH_ROLE] = [340, 500];

interface EndpointsProps {
  readonly ready: readonly Endpoint[];
  /** In pixels. */
  readonly room: number;
  readonly hasWords: boolean;
}

/** A square for each ready endpoint, in its pod's color. One that can't respond is crossed out. */
function Endpoints({ ready, room, hasWords }: EndpointsProps) {
  const [{ t }, { world }, colors] = [useTexts('stage'), useAppStore(), useContext(ColorsContext)];
  const [count, dead] = [ready.length, ready.filter((endpoint) => endpoint.dead).length];
  const listed = t('service.answers', { count });
  if (count === 0) return <b>{hasWords ? listed : t('service.none')}</b>;
  // It doesn't say that the others respond: a wrong port or a policy can stop their requests too.
  const silent = dead > 0 ? t('service.dead', { count: dead }) : '';
  const pitch = Math.min(PITCH.most, (room - (hasWords ? textWidth(listed + silent) + 20 : 0)) / count);
  const fits = pitch >= PITCH.least && count <= MAX_SQUARES;
  if (!fits && !hasWords) return dead > 0 ? <b>{`${count - dead}/${count}`}</b> : count;
  const squares = ready.map(({ pod, dead: isDead }) => {
    const style = workloadStyle(world.object(pod) && colors.get(versionOf(world.object(pod)!)));
    return <i key={pod} className={`slot slot--${isDead ? 'failing' : 'ready'}`} style={style} />;
  });
  return (
    <>
      {hasWords && (silent ? `${listed}, ` : listed)}
      {hasWords && silent && <b>{silent}</b>}
      {fits && (
        <span className={classNames('slots', pitch < 12 && 'slots--narrow')} style={{ width: count * pitch - 3 }}>
          {squares}
        </span>
      )}
    </>
  );
}

/** What a wide card says about the Service's address. */
function useRole(key: string, isShown: boolean): string | undefined {
  const { t } = useTexts('stage');
  const { type, clusterIP: address, ports, externalName } = useAppStore().world.object(key)?.object['spec'] ?? {};
  if (type === 'ExternalName') return t('service.alias', { name: externalName });
  if (!isShown || address === undefined) return undefined;
  if (address === 'None') return t('service.headless');
  return type === 'NodePort' ? t('service.nodePort', { port: ports?.[0]?.nodePort }) : t('service.role', { address });
}

/** `spare` is the least room beside a label in the row, so that its cards agree on what they leave out. */
type Card = Node<{ readonly width: number; readonly label: string; readonly spare?: number }>;

/** A Service. It isn't a machine: its rules are on every node. */
export const ServiceNode = memo(function ServiceNode({
  id: key,
  data: { width, label, spare = width },
}: NodeProps<Card>) {
  const { t } = useTexts('stage');
  const { world } = useAppStore();
  const [selected, highlighted] = [useSelected(key), useIsHighlighted(key)];
  const record = useStore(world.cell('objects', key));
  useRevision();
  useStore(world.poweredOff.cell(''));
  const all = record ? endpointsOf(world, key) : [];
  const ready = all.filter((endpoint) => endpoint.ready);
  const dead = ready.filter((endpoint) => endpoint.dead).length;
  const isAlias = record?.object['spec']?.type === 'ExternalName';
  const hasAddress = useContext(LayersContext).addresses ?? (selected || highlighted);
  const role = useRole(key, hasAddress && (dead === 0 || width >= 700));
  const counted = record ? t('service.endpoints', { ready: ready.length, total: all.length }) : t('service.missing');
  const element = useDescription<HTMLDivElement>(isAlias ? role! : counted);
  const calls = useContext(TrafficContext).calls.filter(({ to, fails }) => fails && to === key);
  const failing = calls.map(({ from }) => t('service.callFails', { from: nameIn(from), to: nameIn(key) }));
  const { namespace } = splitObjectKey(key);
  const name = width >= 400 && namespace !== 'default' && !label.includes('.') ? `${label}.${namespace}` : label;
  const free = width - PADDING - textWidth(name);
  // The word goes first, and then the icon.
  const [hasKind, hasIcon] = [KIND_WIDTH + ICON_WIDTH, ICON_WIDTH].map(
    (needed) => Math.min(free, spare - PADDING) >= needed + ENDPOINTS_WIDTH,
  );
  const room = free - (hasKind ? KIND_WIDTH : 0) - (hasIcon ? ICON_WIDTH : 0);
  const unlisted = isAlias ? 'CNAME' : !record && <b>{textWidth(counted) <= room ? counted : '✕'}</b>;
  const status = [isAlias ? role : counted, ...(dead > 0 ? [t('service.dead', { count: dead })] : [])].join(', ');
  return (
    <div
      ref={element}
      title={[`Service ${displayName(key)}: ${status}`, ...failing].join('\n')}
      {...useHover(key)}
      className={classNames(
        'card service',
        ((!isAlias && dead === ready.length) || calls.some(({ from }) => !from.startsWith('services/'))) &&
          'service--bad',
        !record && 'service--missing',
        selected && 'is-selected',
        highlighted && 'is-highlighted',
      )}
    >
      {hasIcon && <Network size={15} aria-hidden="true" />}
      <b className="service__name">
        {hasKind && 'Service '}
        {name}
      </b>
      {width >= WITH_ROLE && <span className="service__role">{role ?? failing[0]}</span>}
      <span className="service__endpoints">
        {unlisted || <Endpoints ready={ready} room={room} hasWords={width >= WITH_COUNT} />}
      </span>
    </div>
  );
});
