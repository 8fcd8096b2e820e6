import { Power, Server } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { parseTime } from '../../../protocol/time.ts';
import type { NodeHealth } from '../../../read-cluster/nodes.ts';
import { conditionOf } from '../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../read-cluster/pod-status.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { Glyph } from '../../ui/index.ts';
import { NUMBER_WIDTH, StepNumbers, useNumbersIn } from '../steps/StepNumbers.tsx';
import { classNames } from '../../ui/class-names.ts';
import { useHasCloud } from '../cloud/useCloud.ts';
import { useShownVersion, VERSION_TAG_WIDTH, VersionTag } from '../components/VersionTag.tsx';
import { Countdown } from '../failures/Countdown.tsx';
import { movablePods, type NodeFailure } from '../../../read-cluster/node-failure.ts';
import type { Rect } from '../../kit/look/geometry.ts';
import { NAME_INSET, nameInset } from '../layout/node-card.ts';
import { MONO_WIDTH, textWidth } from '../../kit/look/text-width.ts';
import { LeaseRing } from './LeaseRing.tsx';

interface NodeHeaderProps {
  readonly name: string;
  /** As much of the name as fits. */
  readonly label: string;
  readonly view: NodeHealth;
  readonly off: boolean;
  readonly failure?: NodeFailure | undefined;
  readonly rect: Rect;
  /** Whether it is a row's name plate, which has the status under the name if it is high enough. */
  readonly isRow?: boolean;
  /** Is drawn in place of the label. */
  readonly heading?: ReactNode;
  /** Replaces the Node's status. Empty for none. */
  readonly ownStatus?: string | undefined;
}

/** If a label still doesn't fit, it keeps this many of its last characters, which tell it from its siblings. */
const TAIL = 4;
/** The number of a label's characters that a version tag leaves room for. */
const SHORTEST_LABEL = 6;
const STACKED_HEIGHT = 34;
const [COUNTDOWN_WIDTH, RING_WIDTH, SIGN_WIDTH, VM_WIDTH] = [42, 26, 16, 30];

/** The wait for Kubernetes' next step. A NotReady node that still reports, as without its runtime, has its pods' eviction. */
function useWait(name: string, view: NodeHealth, failure: NodeFailure | undefined) {
  const { world, playback } = useAppStore();
  const evictedUs = useStore(playback, () =>
    view.status !== 'NotReady' || failure || world.isConcealed
      ? Infinity
      : Math.min(...movablePods(world, name).map((pod) => podStatusOf(pod).evictedAtUs ?? Infinity)),
  );
  if (failure?.untilUs !== undefined) return { fromUs: failure.fromUs, untilUs: failure.untilUs };
  if (evictedUs === Infinity) return undefined;
  return {
    fromUs: parseTime(conditionOf(world.object(`nodes/${name}`)!, 'Ready')?.lastTransitionTime),
    untilUs: evictedUs,
  };
}

function useStatusWord({ name, view, off, ownStatus }: NodeHeaderProps): string {
  const { t } = useTexts('stage');
  const { topology, world } = useAppStore();
  const isBare = useStore(topology, (cluster) => cluster?.bare === true);
  // A kubelet registers only when it starts, so a running one whose Node was deleted isn't joining.
  const hasBooted = useStore(world.cell('actors', `${name}/kubelet`), (actor) => actor?.state === 'running');
  // `kubectl get nodes` prints NotReady for both values of the condition, False and Unknown.
  const joining = off || isBare || hasBooted ? t('noNode') : t('booting');
  return ownStatus ?? (view.status === 'joining' ? joining : view.status === 'Ready' ? t('ready') : t('notReady'));
}

/** A node's header: its name, its steps' numbers, and as much of its status and its Lease as there is room for. */
export function NodeHeader(props: NodeHeaderProps) {
  const { name, label, view, off, failure, isRow, heading, ownStatus } = props;
  const { x, y, width, height } = props.rect;
  const { t } = useTexts('stage');
  const { settings, highlight } = useAppStore();
  const awaitsAnswer = useStore(highlight, (state) => state.awaitsAnswer);
  const detailed = useStore(settings, ({ instruments }) => instruments && ownStatus === undefined);
  const word = useStatusWord(props);
  const version = useShownVersion(view.kubeletVersion);
  const isStacked = isRow === true && height >= STACKED_HEIGHT;
  const inset = nameInset({ width, height, isRow: isRow === true });
  const hasIcon = inset > NAME_INSET || heading !== undefined;
  const hasNumbers = useNumbersIn(`nodes/${name}`).length > 0;
  const afterName = width - inset - textWidth(label, { size: hasIcon ? 13 : 12 }) - (hasIcon ? 34 : 8);
  const beside = isStacked ? width : afterName - (hasNumbers ? NUMBER_WIDTH + (hasIcon ? 0 : 8) : 0);
  const wait = useWait(name, view, failure);
  const countdown = !awaitsAnswer && wait && beside + SIGN_WIDTH + NUMBER_WIDTH >= COUNTDOWN_WIDTH && (
    <Countdown {...wait} />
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
  // A failed node's card says below what Kubernetes believes, so its header says what comes next.
  const isTold = (failure ?? off) && !view.cordoned && (view.status === 'Ready' || (hasIcon && countdown));
  const status = (isVm && !hasBoth) || isTold ? undefined : fitting;
  const phase = countdown && isTold && failure?.recoveryPhase;
  const next = (phase === 'silent' || phase === 'toleration') && t(`failure.countdown.${phase}`);
  const spare = isStacked ? 0 : free - textWidth(status ?? '') - (isVm ? VM_WIDTH : 0);
  const Sign = off ? Power : hasIcon || word === '' ? Server : undefined;
  return (
    <div
      className={classNames(
        'node-card__header',
        isStacked && 'node-card__header--stacked',
        hasIcon && 'node-card__header--wide',
      )}
      style={{ left: x, top: y, width, height }}
      title={whole}
    >
      {/* The name and the countdown matter more than the sign. */}
      {(!countdown || free >= 0) &&
        (Sign ? <Sign size={hasIcon ? 15 : 12} aria-hidden="true" /> : <Glyph tone={view.tone} />)}
      <NodeName name={name} label={heading ? '' : label} />
      {heading}
      {!(countdown && free < -SIGN_WIDTH) && (
        <StepNumbers header={`nodes/${name}`} room={(next ? 0 : spare) + NUMBER_WIDTH} />
      )}
      <i className="node-card__gap" />
      {isVm && (
        <abbr className="node-card__vm" title={t('vm')}>
          VM
        </abbr>
      )}
      {hasIcon && status && <Glyph tone={view.tone === 'lost' ? 'bad' : view.tone} />}
      <span className={status ? 'node-card__status' : 'visually-hidden'}>{status ?? whole}</span>
      {next && !isRow && textWidth(next, { bold: false }) <= spare + SIGN_WIDTH && (
        <span className="node-card__next" data-text={next} />
      )}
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
