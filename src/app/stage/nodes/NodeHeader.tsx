import { GripHorizontal, PowerOff } from 'lucide-react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { Glyph } from '../../ui/index.ts';
import { classNames } from '../class-names.ts';
import { useHasCloud } from '../cloud/useCloud.ts';
import { useShownVersion, VERSION_TAG_WIDTH, VersionTag } from '../components/VersionTag.tsx';
import { Countdown } from '../failures/Countdown.tsx';
import type { NodeFailure } from '../failures/node-failure.ts';
import type { Rect } from '../layout/layout.ts';
import { MONO_WIDTH, textWidth } from '../layout/names.ts';
import { NAME_INSET } from '../layout/node-card.ts';
import type { NodeView } from '../node-view.ts';
import { LeaseRing } from './LeaseRing.tsx';

interface NodeHeaderProps {
  readonly name: string;
  /** As much of the name as fits. */
  readonly label: string;
  readonly view: NodeView;
  readonly off: boolean;
  readonly failure?: NodeFailure | undefined;
  readonly rect: Rect;
  /** Whether it is a row's name plate, which has the status under the name if it is high enough. */
  readonly isRow?: boolean;
}

/** If a label still doesn't fit, it keeps this many of its last characters, which tell it from its siblings. */
const TAIL = 4;
/** The number of a label's characters that a version tag leaves room for. */
const SHORTEST_LABEL = 6;
const STACKED_HEIGHT = 34;
const [COUNTDOWN_WIDTH, RING_WIDTH, SIGN_WIDTH, VM_WIDTH] = [42, 26, 16, 30];

/** A node's header: its name, and as much of its status and its Lease as there is room for. */
export function NodeHeader({ name, label, view, off, failure, isRow, rect: { x, y, width, height } }: NodeHeaderProps) {
  const { t } = useTexts('stage');
  const { topology, settings, world, highlight } = useAppStore();
  const awaitsAnswer = useStore(highlight, (state) => state.awaitsAnswer);
  const isBare = useStore(topology, (cluster) => cluster?.bare === true);
  const detailed = useStore(settings, ({ instruments }) => instruments);
  // A kubelet registers only when it starts, so a running one whose Node was deleted isn't joining.
  const hasBooted = useStore(world.cell('actors', `${name}/kubelet`), (actor) => actor?.state === 'running');
  // `kubectl get nodes` prints NotReady for both values of the condition, False and Unknown.
  const joining = off || isBare || hasBooted ? t('noNode') : t('booting');
  const word = view.status === 'joining' ? joining : view.status === 'Ready' ? t('ready') : t('notReady');
  const version = useShownVersion(view.kubeletVersion);
  const isStacked = isRow === true && height >= STACKED_HEIGHT;
  const beside = isStacked ? width : width - NAME_INSET - label.length * MONO_WIDTH - 8;
  const countdown = !awaitsAnswer && failure?.untilUs !== undefined && beside + SIGN_WIDTH >= COUNTDOWN_WIDTH && (
    <Countdown fromUs={failure.fromUs} untilUs={failure.untilUs} />
  );
  // The sign already says that a node is Ready, but nothing else shows its version. A long name gives way.
  const needed = VERSION_TAG_WIDTH + (view.status === 'Ready' ? 0 : textWidth(word));
  const fits = beside + Math.max(0, label.length - SHORTEST_LABEL) * MONO_WIDTH >= needed;
  const tag = version && !countdown && fits && <VersionTag of="kubelet" version={version} />;
  const hasRing = !isRow && !failure && !tag && detailed && height >= 24 && beside >= textWidth(word) + RING_WIDTH;
  const free = beside - (countdown ? COUNTDOWN_WIDTH : tag ? VERSION_TAG_WIDTH : hasRing ? RING_WIDTH : 0);
  const whole = view.cordoned ? `${word},${t('cordoned')}` : word;
  const fitting = [whole, word].find((text) => textWidth(text) <= free) ?? (isStacked && countdown ? word : undefined);
  // If both don't fit, the sign alone says that it is Ready.
  const hasBoth = free - textWidth(fitting ?? '') >= VM_WIDTH;
  const isVm = useHasCloud() && (whole === t('ready') ? free >= VM_WIDTH : hasBoth && !isRow);
  const status = isVm && !hasBoth ? undefined : fitting;
  const hasGrip =
    !isRow && !(isVm && width < 240) && status === t('ready') && !countdown && !tag && beside > width / 2 + 8;
  return (
    <div
      className={classNames('node-card__header', isStacked && 'node-card__header--stacked')}
      style={{ left: x, top: y, width, height }}
      title={whole}
    >
      {/* The name and the countdown matter more than the sign. */}
      {(!countdown || free >= 0) && (off ? <PowerOff size={12} aria-hidden="true" /> : <Glyph tone={view.tone} />)}
      <NodeName name={name} label={label} />
      {isVm && (
        <abbr className="node-card__vm" title={t('vm')}>
          VM
        </abbr>
      )}
      {hasGrip && <GripHorizontal className="node-card__grip" size={14} aria-hidden="true" />}
      <span className={status ? 'node-card__status' : 'visually-hidden'}>{status ?? whole}</span>
      {countdown || tag || (hasRing && <LeaseRing node={name} />)}
    </div>
  );
}

/** The label is drawn in two parts so that it can be cut in the middle. The page's text has the whole name instead. */
function NodeName({ name, label }: Pick<NodeHeaderProps, 'name' | 'label'>) {
  return (
    <b className="node-card__name" title={name}>
      <span aria-hidden="true" data-text={label.slice(0, -TAIL)} />
      <span aria-hidden="true" data-text={label.slice(-TAIL)} />
      <span className="visually-hidden">{name}</span>
    </b>
  );
}
