import { copiesOf, type ObjectRecord } from '../../../../protocol/index.ts';
import { revisionOf } from '../../../../read-cluster/revisions.ts';
import { conditionsSection, type Fact, facts, type FactContext, type Section } from './fact.ts';

export function deploymentFacts({ object }: ObjectRecord, context: FactContext): readonly Section[] {
  const { spec = {}, status = {} } = object;
  const rolling = spec.strategy?.rollingUpdate;
  return [
    {
      title: 'rollout',
      facts: [
        ...facts(
          ['Strategy', spec.strategy?.type],
          ['Max surge', rolling?.maxSurge],
          ['Max unavailable', rolling?.maxUnavailable],
          ['Revision', revisionOf(object)],
          ['Observed generation', status.observedGeneration],
        ),
        ...owned(object.metadata.uid, context),
      ],
    },
    ...conditionsSection(status.conditions),
  ];
}

export function replicaSetFacts({ object }: ObjectRecord, context: FactContext): readonly Section[] {
  return [
    { title: 'pods', facts: owned(object.metadata.uid, context) },
    ...conditionsSection(object['status']?.conditions),
  ];
}

/** The objects that this one controls, with their size. */
function owned(uid: string | undefined, { world }: FactContext): Fact[] {
  return world.byOwner.keys(uid ?? '').map((key) => {
    const record = world.object(key);
    const copies = record && copiesOf(record);
    const note = record?.pod?.status ?? (copies && `${copies.have}/${copies.want}`);
    return {
      label: record?.object.kind ?? '',
      value: key.slice(key.lastIndexOf('/') + 1),
      link: key,
      ...(note ? { note } : {}),
    };
  });
}
