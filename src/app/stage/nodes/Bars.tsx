import { memo, useContext } from 'react';
import { useStore } from 'zustand';
import { type Amounts, inspectionOf, type ObjectRecord } from '../../../protocol/index.ts';
import { nodeHealthOf } from '../../../read-cluster/nodes.ts';
import { hasFinished, requestsOf } from '../../../read-cluster/pods.ts';
import { useTexts } from '../../i18n/index.ts';
import { gpusOf } from '../../kit/attachments/index.ts';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import { VerdictsContext, type Verdicts } from '../decisions/useVerdicts.ts';
import { LayersContext } from '../layers/layers.ts';
import { ColorsContext, cssColor, versionOf } from '../../kit/look/workload-colors.ts';

/** The usage that metrics-server last measured on a node. Undefined without metrics-server. */
function useUsed(node: string): Amounts | undefined {
  const { world } = useAppStore();
  const control = useStore(world.machinesByRole.cell('control-plane'), ([name = '']) => name);
  const row = useStore(world.cell('actors', `${control}/metrics-server`), (actor) =>
    inspectionOf(actor, 'metrics-server')?.nodes.find(([name]) => name === node),
  );
  return row && { cpuMillicores: row[1], memoryBytes: row[2] };
}

interface BarsProps {
  readonly node: string;
  readonly width: number;
  /** Both bars side by side, or only the one that the layer is about. */
  readonly count: 1 | 2;
}

interface BarProps {
  readonly label: string;
  /** Each pod's request, as a share of what is allocatable. */
  readonly segments: readonly { readonly color: string; readonly share: number }[];
  readonly requested: number;
  /** The request of the pod that the scheduler is trying to place. */
  readonly pending: number;
  /** As in `kubectl top`, it includes the kernel and the daemons. */
  readonly used: number | undefined;
  /** Shown instead of the requested share. */
  readonly value?: string;
}

/** Above this share, a bar names its use instead of its requests, so that a node without memory doesn't say 0%. */
const NEARLY_FULL = 0.9;
const RESOURCES = ['cpuMillicores', 'memoryBytes'] as const;

const shareOf = (amount: number, whole: number): number => (whole > 0 ? amount / whole : 0);

/** A node's CPU and memory. Each bar is made of its pods' requests, in their colors. */
export function Bars(props: BarsProps) {
  // The verdicts change with every pod that is scheduled, but only a Pending pod changes the bars.
  return <RequestBars {...props} pending={useContext(VerdictsContext)?.pending} />;
}

const RequestBars = memo(function RequestBars({ node, width, count, pending }: BarsProps & Pick<Verdicts, 'pending'>) {
  const { t } = useTexts('stage');
  const { world } = useAppStore();
  const colors = useContext(ColorsContext);
  const keys = useStore(world.podsByNode.cell(node));
  // A pod that its kubelet rejects stays on the node, but no longer requests anything.
  useStore(world.pendingPods.cell(''), (pending) => keys.filter((key) => pending.includes(key)).length);
  const record = useStore(world.cell('objects', `nodes/${node}`));
  const { allocatable, gpus } = nodeHealthOf(record);
  const used = useUsed(node);
  const { lacksMemory } = useContext(LayersContext);
  // Without a Node, nothing says what is allocatable.
  if (!record) return null;
  const pods = keys
    .map((key) => world.object(key)!)
    .map((pod) => ({ color: cssColor(colors.get(versionOf(pod))), requests: requestsOf([pod]), pod }));
  // There is room for two bars, or for one. GPUs come first where a node has any.
  const room = count - Math.sign(gpus);
  // What a pending pod lacks is shown alone, which leaves room to say that it is about requests.
  const total = requestsOf(pods.map(({ pod }) => pod));
  const lacking = RESOURCES.filter((one) => pending?.[one] && total[one] + pending[one] > allocatable[one]);
  const shown = (lacking.length > 0 ? lacking : RESOURCES.slice(room < 2 && lacksMemory ? 1 : 0)).slice(0, room);
  // A pending pod's share, such as `→65`, takes room from the label.
  const each = width / (shown.length + Math.sign(gpus)) - (pending ? 36 : 0);
  const length = each >= 146 ? 'long' : each >= (shown.includes('memoryBytes') ? 102 : 84) ? 'short' : 'shortest';
  const bars = shown.map((resource): BarProps => {
    const segments = pods.map(({ color, requests }) => ({
      color,
      share: shareOf(requests[resource], allocatable[resource]),
    }));
    const name = resource === 'cpuMillicores' ? 'cpu' : 'memory';
    const bar = {
      label: t(`bar.${name}.${length}`),
      segments: segments.filter(({ share }) => share > 0),
      requested: segments.reduce((sum, { share }) => sum + share, 0),
      pending: shareOf(pending?.[resource] ?? 0, allocatable[resource]),
      used: used && Math.min(1, shareOf(used[resource], allocatable[resource])),
    };
    if (pending || bar.used === undefined || bar.used <= Math.max(NEARLY_FULL, bar.requested)) return bar;
    return {
      ...bar,
      label: t(`bar.${name}.${length === 'shortest' ? length : 'used'}`),
      value: `${percent(bar.used)}%`,
    };
  });
  return (
    <div className="bars">
      {bars.map((bar) => (
        <Bar key={bar.label} {...bar} />
      ))}
      {gpus > 0 && <Bar {...gpuBar(pods, gpus)} />}
    </div>
  );
});

function gpuBar(pods: readonly { readonly color: string; readonly pod: ObjectRecord }[], total: number): BarProps {
  const users = pods
    .filter(({ pod }) => !hasFinished(pod))
    .map(({ color, pod }) => ({ color, count: gpusOf(pod.object) }))
    .filter(({ count }) => count > 0);
  const taken = users.reduce((sum, { count }) => sum + count, 0);
  const segments = users.map(({ color, count }) => ({ color, share: count / total }));
  return { label: 'GPU', segments, requested: taken / total, pending: 0, used: undefined, value: `${taken}/${total}` };
}

/** Rounded down, as kubectl does. A sum of shares can fall just short of a whole percent. */
const percent = (share: number): number => Math.floor(share * 100 + 1e-9);

/** One gradient with a band for each pod, separated by thin gaps where they are wide enough. */
function gradientOf(segments: BarProps['segments']): string {
  let end = 0;
  const bands = segments.map(({ color, share }) => {
    end += 100 * share;
    return share > 0.04 ? `${color} 0 calc(${end}% - 1px), transparent 0 ${end}%` : `${color} 0 ${end}%`;
  });
  return `linear-gradient(to right, ${[...bands, 'transparent 0 100%'].join(', ')})`;
}

function Bar({ label, segments, requested, pending, used, value }: BarProps) {
  const { t } = useTexts('stage');
  const overflows = pending > 0 && requested + pending > 1.000001;
  const title = [
    t('requested', { percent: percent(requested) }),
    ...(pending > 0 ? [t('withPending', { percent: percent(requested + pending) })] : []),
    ...(used === undefined ? [] : [t('used', { percent: percent(used) })]),
  ];
  return (
    <div className={classNames('bars__row', overflows && 'bars__row--overflows')} title={title.join(' · ')}>
      <i className="bars__requests" style={{ backgroundImage: gradientOf(segments) }} />
      {pending > 0 && (
        <i className="bars__pending" style={{ left: `${100 * requested}%`, width: `${100 * pending}%` }} />
      )}
      {used !== undefined && <i className="bars__used" style={{ width: `${used * 100}%` }} />}
      <span>{label}</span>
      <span className="bars__value">
        {value ?? `${pending > 0 ? `${percent(requested)}→${percent(requested + pending)}` : percent(requested)}%`}
      </span>
    </div>
  );
}
