// Names of keys and containers that their object doesn't have.
import { groupBy, isOneOf } from '../../protocol/collections.ts';
import type { KubeObject } from '../../simulation/apimachinery/meta.ts';
import type { Cluster } from '../cluster.ts';
import { keyOfName, type Mistake, type Side } from '../model.ts';
import { isSimilar, likeliest } from '../names.ts';
import { along, nameOf, at, change, inPod, listText, present, rename } from '../sides.ts';
import { placedContainers, referencesOf } from '../spec/references.ts';
import { type Workload, workloadsIn } from '../workloads.ts';

export const keysIn = ({ data, stringData, binaryData }: KubeObject): string[] =>
  Object.keys({ ...data, ...stringData, ...binaryData });

/** The symptom and the message of pods that wait for something with this name. */
export const blockedBy = ({ trouble }: Workload, name: string): Pick<Mistake, 'symptom' | 'detail'> =>
  trouble && isOneOf(trouble.symptom, 'pending', 'cannotStart')
    ? { symptom: trouble.symptom, detail: trouble.detail?.includes(name) ? trouble.detail : undefined }
    : {};

/** A key that an object lacks, with the one that was most likely meant. */
export function keyMismatch(
  [side, ...same]: readonly Side[],
  source: KubeObject,
  taken: readonly string[] = [],
): Pick<Mistake, 'sides' | 'fixes' | 'values'> {
  const [keys, key] = [keysIn(source), side.value!];
  const meant =
    likeliest(
      key,
      keys.filter((one) => !taken.includes(one)),
    ) ?? keys.find((one) => isSimilar(key, one, true));
  const other = { ...at(source, 'data', ...present(meant)), value: meant, label: 'key' };
  return {
    values: { names: listText(keys.slice(0, 8)) },
    sides: [side, other],
    fixes: meant ? [along(change(side, meant), ...same.map((one) => change(one, meant))), rename(other, key)] : [],
  };
}

export function* missingKeys(cluster: Cluster): Generator<Mistake> {
  const uses = workloadsIn(cluster).flatMap((workload) =>
    referencesOf(workload.spec).flatMap(({ kind, name, keys, optional, field }) => {
      const source = optional ? undefined : cluster.get(kind, workload.namespace, name);
      const sideOf = (index: number): Side =>
        inPod(workload, field.with(-1, field[0] === 'volumes' ? `items.${index}.key` : 'key').join('.'));
      return source ? keys.map((key, index) => ({ workload, source, key, side: sideOf(index) })) : [];
    }),
  );
  const missing = uses.filter(({ source, key }) => !keysIn(source).includes(key));
  for (const same of groupBy(missing, ({ source, key }) => `${keyOfName(nameOf(source))} ${key}`).values()) {
    const [{ workload, source, key }] = same;
    const taken = uses.flatMap((one) => (one.workload === workload && one.source === source ? one.key : []));
    yield {
      rule: 'missingKey',
      variant: keysIn(source).length === 0 ? 'empty' : undefined,
      affects: same.map((one) => nameOf(one.workload.object)),
      ...keyMismatch(
        same.map(({ side }) => side),
        source,
        taken,
      ),
      ...blockedBy(workload, key),
    };
  }
}

export function* missingContainers(cluster: Cluster): Generator<Mistake> {
  for (const workload of workloadsIn(cluster)) {
    const containers = placedContainers(workload.spec);
    const names = containers.map(({ name }) => name);
    const users = [
      ...(workload.spec.volumes ?? []).flatMap(({ downwardAPI }, i) =>
        (downwardAPI?.items ?? []).map((_, j) => `volumes.${i}.downwardAPI.items.${j}`),
      ),
      ...containers.flatMap(({ env = [], path }) =>
        env.flatMap(({ valueFrom }, i) => (valueFrom ? `${path}.env.${i}.valueFrom` : [])),
      ),
    ];
    for (const side of users.map((path) => inPod(workload, `${path}.resourceFieldRef.containerName`))) {
      if (!side.value || names.includes(side.value)) continue;
      const meant = likeliest(side.value, names);
      yield {
        rule: 'missingContainer',
        values: { names: listText(names) },
        sides: [side, inPod(workload, 'containers.0.name')],
        ...blockedBy(workload, side.value),
        fixes: present(meant && change(side, meant)),
      };
    }
  }
}
