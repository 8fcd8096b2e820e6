import { useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { SECOND_US } from '../../../protocol/time.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore, viewUs, viewUsEvery } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { MoreList } from '../components/MoreNode.tsx';
import { Countdown } from '../failures/Countdown.tsx';
import { useNodeFailure } from '../../kit/failures/useNodeFailure.ts';
import { useApiOutage } from '../../kit/failures/useOutage.ts';
import { clamp, type Size } from '../../kit/look/geometry.ts';
import { compareNames, nodeLabels } from '../layout/names.ts';
import { textWidth } from '../../kit/look/text-width.ts';
import { isCrowded } from '../../kit/look/crowd.ts';
import { LATE_US } from '../nodes/lease-age.ts';
import { beatsOf, lastBeatUs, TRACE_BOX, tracePath, type TracePath } from './trace.ts';
import './heartbeats.css';

/** The least size of a node's line, in pixels. */
export const TRACE_LINE = { width: 112, height: 16 };
/** What a countdown needs beside the node's name to have a word before it, in pixels. */
const BRIEF_WIDTH = 80;
const everyStep = viewUsEvery(250_000);

interface HeartbeatsProps extends Size {
  /** Whether to leave out the nodes whose heartbeats arrive. */
  readonly onlySilent?: boolean;
}

/** The nodes' heartbeats as the node controller gets them. If not all have room, the silent ones do. */
export function Heartbeats({ width, height, onlySilent = false }: HeartbeatsProps) {
  const { t } = useTexts('stage');
  const { world, playback } = useAppStore();
  const workers = useStore(world.machinesByRole.cell('worker'));
  const registered = useStore(world.byResource.cell('nodes'));
  const off = useStore(world.poweredOff.cell(''));
  const labels = useMemo(
    () => nodeLabels(workers.filter((name) => registered.includes(`nodes/${name}`)).sort(compareNames), 9),
    [workers, registered],
  );
  useThrottled(playback, everyStep, isCrowded(world) ? 1_000 : 100);
  const nowUs = viewUs(playback.getState());
  const isSilent = (node: string): boolean => off.includes(node) || nowUs - lastBeatUs(world, node) > LATE_US;
  const all = [...labels.keys()].filter((node) => !onlySilent || isSilent(node));
  const rows = Math.floor(height / TRACE_LINE.height);
  const columns = all.length > rows && width >= 2 * TRACE_LINE.width ? 2 : 1;
  const hasCount = all.length > rows * columns && rows * columns > 1;
  const kept = [...new Set([...all.filter(isSilent), ...all])].slice(0, rows * columns - Number(hasCount));
  const beats = beatsOf(
    world,
    all.filter((node) => kept.includes(node)),
    nowUs,
  );
  if (beats.size === 0) return null;
  return (
    <div
      className={classNames('heartbeats', onlySilent && 'heartbeats--silent')}
      style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}
    >
      {[...beats].map(([node, own]) => (
        <Trace
          key={node}
          node={node}
          label={labels.get(node)!}
          path={tracePath(own, nowUs)}
          ageUs={nowUs - lastBeatUs(world, node)}
          width={width / columns}
        />
      ))}
      {hasCount && (
        <MoreList
          isInline
          keys={all.filter((node) => !kept.includes(node)).map((node) => `nodes/${node}`)}
          label={t('fleet.more', { count: all.length - kept.length })}
        />
      )}
    </div>
  );
}

interface TraceProps {
  readonly node: string;
  readonly label: string;
  readonly path: TracePath;
  /** The width of the whole line, in pixels. */
  readonly width: number;
  /** The time since the last heartbeat, or NaN. */
  readonly ageUs: number;
  /** Takes the place of the countdown. */
  readonly children?: ReactNode;
}

export function Trace({ node, label, path, ageUs, width, children }: TraceProps) {
  const { t } = useTexts('stage');
  const failure = useNodeFailure(node);
  // Without the API server or etcd, a healthy node's heartbeats aren't stored either.
  const isBlocked = useApiOutage() !== undefined && !failure;
  const state = Number.isNaN(ageUs) ? 'none' : ageUs > LATE_US ? 'expired' : 'fresh';
  const awaitsAnswer = useStore(useAppStore().highlight, (now) => now.awaitsAnswer);
  const phase = !children && !awaitsAnswer && failure?.untilUs !== undefined && failure.recoveryPhase;
  const word =
    phase === 'silent' || phase === 'toleration'
      ? t(`failure.countdown.${phase}`)
      : failure && failure.believed !== 'Ready' && t('notReady');
  const shown = width >= 180 ? word : phase && width - textWidth(label) >= BRIEF_WIDTH && t('failure.countdown.brief');
  const hasCountdown = !children && failure?.untilUs !== undefined;
  const room = width - textWidth(label) - (shown ? textWidth(shown) + 6 : 0) - (hasCountdown || children ? 44 : 6);
  // Squeezed beats would look faster, so a short trace is only its end, or the part in which the beats stop.
  const span = clamp(room, 12, TRACE_BOX.width);
  const start = clamp(path.lastX - Math.min(24, span / 3), 0, TRACE_BOX.width - span);
  const text = t('heartbeatsOf', {
    node,
    state: t(`lease.${state}`, { seconds: Math.floor(Math.max(0, ageUs) / SECOND_US) }),
  });
  return (
    <div
      className={classNames(
        'heartbeat',
        `heartbeat--${state}`,
        isBlocked && 'heartbeat--blocked',
        failure && !children && 'heartbeat--failed',
      )}
      role="img"
      aria-label={text}
      title={text}
    >
      <span data-text={label} />
      <svg viewBox={`${start} 0 ${span} ${TRACE_BOX.height}`} preserveAspectRatio="none">
        <path d={path.beats} vectorEffect="non-scaling-stroke" />
        <path d={`M${path.lastX - 0.5} 9H${TRACE_BOX.width}`} vectorEffect="non-scaling-stroke" />
      </svg>
      {children}
      {shown && <b data-text={shown} />}
      {/* The node's own card has this countdown for screen readers. */}
      {hasCountdown && (
        <div aria-hidden="true">
          <Countdown fromUs={failure.fromUs} untilUs={failure.untilUs} />
        </div>
      )}
    </div>
  );
}
