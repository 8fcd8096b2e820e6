import { podCodes } from '../../../../protocol/index.ts';
import { splitObjectKey } from '../../../../read-cluster/objects.ts';
import type { LargeCluster } from '../../../state/index.ts';
import { facts, type Section, type Tone } from './fact.ts';

const words: Readonly<Record<number, readonly [string, Tone]>> = {
  [podCodes.pending]: ['Pending', 'wait'],
  [podCodes.creating]: ['Pending (ContainerCreating)', 'wait'],
  [podCodes.notReady]: ['Running', 'wait'],
  [podCodes.ready]: ['Running', 'ok'],
  [podCodes.failing]: ['Running (Error)', 'bad'],
  [podCodes.succeeded]: ['Succeeded', 'soft'],
  [podCodes.terminating]: ['Terminating', 'wait'],
  [podCodes.failed]: ['Failed', 'bad'],
};
const readiness = ['', 'True', 'False', 'Unknown'];

/**
 * Summary facts for a node or pod in a large cluster, for use while its full record is still loading or wasn't captured
 * at the displayed time. Returns undefined if it doesn't exist.
 */
export function largeClusterFacts(largeCluster: LargeCluster, key: string): readonly Section[] | undefined {
  const { resource, namespace, name } = splitObjectKey(key);
  if (resource === 'pods') return podFacts(largeCluster, `${namespace}/${name}`);
  const index = resource === 'nodes' ? largeCluster.indexOf(name) : undefined;
  if (index === undefined) return undefined;
  const { readiness: ready, cordoned, pods, cpu, memory, zone } = largeCluster.nodeNow(index);
  if (ready === 0) return undefined;
  return [
    {
      title: 'status',
      facts: facts(
        ['Ready', readiness[ready], { tone: ready === 1 ? 'ok' : ready === 2 ? 'bad' : 'lost' }],
        ['Unschedulable', cordoned ? 'true' : undefined, { tone: 'wait' }],
        ['Zone', zone],
      ),
    },
    {
      title: 'resources',
      facts: facts(
        ['Pods', pods],
        ['Requested cpu', `${Math.round(cpu * 100)} %`],
        ['Requested memory', `${Math.round(memory * 100)} %`],
      ),
    },
  ];
}

function podFacts(largeCluster: LargeCluster, name: string): readonly Section[] | undefined {
  const [slot] = largeCluster.findPods((other) => other === name, 1);
  if (slot === undefined) return undefined;
  const [phase, tone] = words[largeCluster.codeOf(slot)]!;
  const node = largeCluster.nodes[largeCluster.seatOf(slot).node]!.name;
  const owner = largeCluster.familyOf(slot)?.root.split('/').slice(1).join('/');
  return [
    {
      title: 'status',
      facts: facts(
        ['Phase', phase, { tone }],
        ['Node', node, node === '' ? {} : { link: `nodes/${node}` }],
        ['Controlled By', owner],
      ),
    },
  ];
}
