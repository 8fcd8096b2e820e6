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

interface SquaresProps {
  readonly ready: readonly Endpoint[];
  /** In pixels. */
  readonly room: number;
  /** Whether the card already says their number. */
  readonly isCounted: boolean;
}

/** A square for each ready endpoint, in its pod's color. One that can't respond is crossed out. */
function Squares({ ready, room, isCounted }: SquaresProps) {
  const [{ world }, colors] = [useAppStore(), useContext(ColorsContext)];
  const pitch = Math.min(PITCH.most, room / ready.length);
  const answering = ready.filter(({ dead }) => !dead).length;
  if (pitch < PITCH.least || ready.length > MAX_SQUARES)
    return !isCounted && (answering < ready.length ? <b>{`${answering}/${ready.length}`}</b> : answering);
  return (
    <span className={classNames('slots', pitch < 12 && 'slots--narrow')} style={{ width: ready.length * pitch - 3 }}>
      {ready.map(({ pod, dead }) => {
        const record = world.object(pod);
        const style = workloadStyle(record && colors.get(versionOf(record)));
        return <i key={pod} className={`slot slot--${dead ? 'failing' : 'ready'}`} style={style} />;
      })}
    </span>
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

/** `longest` is the width of the row's longest label, so that its cards agree on what they leave out. */
type Card = Node<{ readonly width: number; readonly label: string; readonly longest?: number }>;

/** A Service. It isn't a machine: its rules are on every node. */
export const ServiceNode = memo(function ServiceNode({
  id: key,
  data: { width, label, longest = 0 },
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
  const failing = useContext(TrafficContext)
    .calls.filter(({ to, fails }) => fails && to === key)
    .map(({ from }) => t('service.callFails', { from: nameIn(from), to: nameIn(key) }));
  const { namespace } = splitObjectKey(key);
  const name = width >= 400 && namespace !== 'default' && !label.includes('.') ? `${label}.${namespace}` : label;
  const free = width - PADDING - Math.max(longest, textWidth(name, { bold: true }));
  // The word goes first, and then the icon.
  const [hasKind, hasIcon] = [KIND_WIDTH + ICON_WIDTH, ICON_WIDTH].map((needed) => free >= needed + ENDPOINTS_WIDTH);
  const room = free - (hasKind ? KIND_WIDTH : 0) - (hasIcon ? ICON_WIDTH : 0);
  const listed = t('service.answers', { count: ready.length });
  // It doesn't say that the others respond: a wrong port or a policy can stop their requests too.
  const silent = dead > 0 ? t('service.dead', { count: dead }) : '';
  const hasCount = width >= WITH_COUNT && ready.length > 0;
  const missing = textWidth(counted, { bold: true }) <= room ? counted : '✕';
  const empty = !record ? missing : width >= WITH_COUNT ? listed : t('service.none');
  const status = isAlias ? role : record ? [listed, silent].filter(Boolean).join(', ') : counted;
  return (
    <div
      ref={element}
      title={[`Service ${displayName(key)}: ${status}`, ...failing].join('\n')}
      {...useHover(key)}
      className={classNames(
        'card service',
        ((!isAlias && dead === ready.length) || failing.length > 0) && 'service--bad',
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
        {hasCount && (
          <span>
            {silent ? (
              <>
                {listed}, <b>{silent}</b>
              </>
            ) : (
              listed
            )}
          </span>
        )}
        {ready.length > 0 ? (
          <Squares
            ready={ready}
            room={room - (hasCount ? textWidth(`${listed}, ${silent}`) + 12 : 0)}
            isCounted={hasCount}
          />
        ) : isAlias ? (
          'CNAME'
        ) : (
          <b>{empty}</b>
        )}
      </span>
    </div>
  );
});
