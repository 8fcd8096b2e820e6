import { nodeBits } from '../../../protocol/index.ts';
import type { NodeHealth } from '../../../read-cluster/nodes.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, type LargeCluster } from '../../state/index.ts';
import { moodOf, toneOfMood } from '../../state/large-cluster/node-mood.ts';
import { StatusDot } from '../../ui/index.ts';
import { explain } from '../../kit/gestures/actions.ts';

/** The maximum number of nodes that are listed per zone. */
const MOST_NODES = 40;

const beliefs: Readonly<Record<number, NodeHealth['status']>> = {
  [nodeBits.joining]: 'joining',
  [nodeBits.ready]: 'Ready',
  [nodeBits.notReady]: 'NotReady',
  [nodeBits.unknown]: 'Unknown',
};

interface ZoneInWords {
  readonly nodes: number;
  readonly ready: number;
  readonly pods: number;
  readonly troubled: number;
  /** The indexes of the nodes that are unhealthy or have failing pods. */
  readonly wrong: readonly number[];
}

/** Summarizes a large cluster by zone, and lists only the nodes that need attention. */
export function LargeClusterText() {
  const { largeCluster } = store();
  const zones = [...new Set(largeCluster.nodes.slice(1).map(({ zone }) => zone))].sort();
  return zones.map((zone) => <ZoneText key={zone} zone={zone} largeCluster={largeCluster} />);
}

function ZoneText({ zone, largeCluster }: { readonly zone: string; readonly largeCluster: LargeCluster }) {
  const { t } = useTexts('stage');
  const { t: tText } = useTexts('textView');
  const { wrong, ...counts } = inWords(largeCluster, zone);
  const moods = {
    well: t('ready'),
    joining: t('booting'),
    cordoned: t('cordoned'),
    notReady: t('notReady'),
    lost: t('unknown'),
  };
  return (
    <section aria-label={zone}>
      <h3>{zone}</h3>
      <p>{t('fleet.zone', counts)}</p>
      <ul>
        {wrong.slice(0, MOST_NODES).map((index) => {
          const mood = moodOf(largeCluster.state[index]!);
          const { name, off, readiness } = largeCluster.nodeNow(index);
          const believed = tText(`nodeBelief.${beliefs[readiness]!}`);
          return (
            <li key={name}>
              <button className="link mono" onClick={() => explain({ kind: 'object', key: `nodes/${name}` })}>
                {name}
              </button>{' '}
              <StatusDot tone={toneOfMood[mood]}>
                {off ? tText('comparison', { actual: tText('node.off'), believed }) : moods[mood]}
              </StatusDot>
              {largeCluster.seats.troubled[index]! > 0 &&
                ` · ${largeCluster.seats.troubled[index]} ${t('fleet.pods.failing')}`}
            </li>
          );
        })}
        {wrong.length > MOST_NODES && <li>{t('fleet.more', { count: wrong.length - MOST_NODES })}</li>}
      </ul>
    </section>
  );
}

function inWords(largeCluster: LargeCluster, zone: string): ZoneInWords {
  const { podsOn, troubled } = largeCluster.seats;
  const indices = largeCluster.nodes.flatMap((node, index) => (index > 0 && node.zone === zone ? [index] : []));
  const sum = (column: ArrayLike<number>): number => indices.reduce((total, index) => total + column[index]!, 0);
  const wrong = indices.filter((index) => moodOf(largeCluster.state[index]!) !== 'well' || troubled[index]! > 0);
  return {
    nodes: indices.length,
    ready: indices.filter((index) => largeCluster.nodeNow(index).readiness === 1).length,
    pods: sum(podsOn),
    troubled: sum(troubled),
    wrong,
  };
}
