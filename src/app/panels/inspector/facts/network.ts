import type { ObjectRecord } from '../../../../protocol/index.ts';
import { selectorFromSet } from '../../../../simulation/apimachinery/labels.ts';
import { endpointsIn, portsOf, slicesOf } from '../../../../read-cluster/endpoints.ts';
import { type Fact, facts, type FactContext, type Section } from './fact.ts';

export function serviceFacts({ object }: ObjectRecord, { world }: FactContext): readonly Section[] {
  const { spec = {}, metadata } = object;
  const slices = slicesOf(world, `services/${metadata.namespace}/${metadata.name}`);
  return [
    {
      title: 'network',
      facts: [
        ...facts(
          ['Type', spec.type],
          ['Cluster IP', spec.clusterIP],
          ['Selector', spec.selector && selectorFromSet(spec.selector).toString()],
        ),
        ...portsOf(object).map((port) => ({
          label: port.name ?? 'Port',
          value: `${port.port} → ${port.targetPort ?? port.port}/${port.protocol ?? 'TCP'}`,
          ...(port.nodePort ? { note: `nodePort ${port.nodePort}` } : {}),
        })),
      ],
    },
    { title: 'endpoints', facts: slices.flatMap(endpoints) },
  ];
}

export function endpointSliceFacts(record: ObjectRecord): readonly Section[] {
  return [{ title: 'endpoints', facts: endpoints(record) }];
}

function endpoints(slice: ObjectRecord): Fact[] {
  return endpointsIn(slice).map(({ addresses, conditions, nodeName, targetRef }) => ({
    label: addresses.join(', '),
    value: targetRef?.name ?? '',
    tone: conditions?.ready ? 'ok' : 'wait',
    note: [conditions?.ready ? 'ready' : 'not ready', conditions?.terminating ? 'terminating' : '', nodeName ?? '']
      .filter(Boolean)
      .join(' · '),
    ...(targetRef?.name ? { link: `pods/${targetRef.namespace}/${targetRef.name}` } : {}),
  }));
}
