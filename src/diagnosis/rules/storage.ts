import { memoized } from '../../protocol/collections.ts';
import { labelsText } from '../../read-cluster/selectors.ts';
import { selectorFromLabelSelector } from '../../simulation/apimachinery/labels.ts';
import type { KubeObject } from '../../simulation/apimachinery/meta.ts';
import { compareQuantities } from '../../simulation/apimachinery/quantity.ts';
import type { Cluster } from '../cluster.ts';
import type { Mistake, Side } from '../model.ts';
import { isSimilar } from '../names.ts';
import { at, change, inPod, listText, nameOf, present, remove, set } from '../sides.ts';
import { referencesOf } from '../spec/references.ts';
import { type Workload, workloadsIn } from '../workloads.ts';

interface Claim {
  readonly claim: KubeObject;
  /** The claim, or the StatefulSet with its template. */
  readonly source: KubeObject;
  /** A field of its spec. */
  readonly at: (path: string) => Side;
  readonly users: readonly Workload[];
  readonly effects: Pick<Mistake, 'symptom' | 'affects'>;
}

export const claimsIn = memoized((cluster: Cluster): Claim[] =>
  cluster
    .own('PersistentVolumeClaim')
    .filter(({ spec }) => spec)
    .map((claim) => {
      const { name = '', namespace } = claim.metadata;
      const near = workloadsIn(cluster).filter((one) => one.namespace === namespace);
      const templateIn = ({ object, name: owner }: Workload): number =>
        ((object.spec.volumeClaimTemplates ?? []) as KubeObject[]).findIndex(
          ({ metadata }) => `${metadata?.name}-${owner}` === name.replace(/-\d+$/, ''),
        );
      const owner = near.find((one) => templateIn(one) >= 0);
      const users = near.filter(
        (one) => one === owner || one.spec.volumes?.some((volume) => volume.persistentVolumeClaim?.claimName === name),
      );
      const source = owner?.object ?? claim;
      const isPending = claim.status?.phase === 'Pending';
      const symptom = users.some(({ trouble }) => trouble?.isUnschedulable) ? 'pending' : 'unbound';
      return {
        claim,
        source,
        at: (path) => at(source, `${owner ? `spec.volumeClaimTemplates.${templateIn(owner)}.` : ''}spec.${path}`),
        users,
        effects: isPending ? { symptom, affects: [claim, ...users.map(({ object }) => object)].map(nameOf) } : {},
      };
    }),
);

/** Why a claim can't bind to a volume. Source: kubernetes.io, "Persistent Volumes", Binding. */
function* differences({ claim, at: inClaim }: Claim, volume: KubeObject): Generator<Omit<Mistake, 'rule'>> {
  const { storageClassName: wanted = '', accessModes = [], resources, selector, volumeMode } = claim.spec;
  const { storageClassName: offered = '', accessModes: modes = [], capacity, claimRef } = volume.spec;
  const pair = (path: string, other = path): Side[] => [inClaim(path), at(volume, `spec.${other}`)];
  if (claimRef && (claimRef.name !== claim.metadata.name || claimRef.namespace !== claim.metadata.namespace)) {
    const isBound = volume.status?.phase === 'Bound';
    const sides = [inClaim('resources'), at(volume, isBound ? 'metadata.name' : 'spec.claimRef')];
    yield {
      variant: isBound ? 'taken' : 'reserved',
      values: { name: `${claimRef.namespace}/${claimRef.name}` },
      sides,
      fixes: isBound ? [] : [remove(sides[1])],
    };
  }
  if (wanted !== offered) {
    const sides = pair('storageClassName');
    yield {
      variant: 'class',
      values: { first: wanted || '""', second: offered || '""' },
      sides,
      fixes: [set(sides[0], offered), set(sides[1], wanted)],
    };
  }
  if (compareQuantities(resources?.requests?.storage, capacity?.storage) > 0) {
    const sides = pair('resources.requests.storage', 'capacity.storage');
    yield {
      variant: 'size',
      sides,
      fixes: [change(sides[0], capacity.storage), change(sides[1], resources.requests.storage)],
    };
  }
  const lacking = (accessModes as string[]).findIndex((mode) => !modes.includes(mode));
  if (lacking >= 0) {
    const sides = pair(`accessModes.${lacking}`, 'accessModes.0');
    yield {
      variant: 'modes',
      values: { second: listText(modes) },
      sides,
      fixes: [change(sides[0], modes[0]), change(sides[1], accessModes[lacking])],
    };
  }
  if (volumeMode !== volume.spec.volumeMode) {
    const sides = pair('volumeMode');
    yield { variant: 'modes', sides, fixes: [set(sides[0], volume.spec.volumeMode), set(sides[1], volumeMode)] };
  }
  if (selector && !selectorFromLabelSelector(selector).matches(volume.metadata.labels ?? {})) {
    const values = {
      first: String(selectorFromLabelSelector(selector)),
      second: labelsText(volume.metadata.labels) || '{}',
    };
    const labels = Object.entries<string>(selector.matchLabels ?? {}).filter(
      ([key, value]) => volume.metadata.labels?.[key] !== value,
    );
    const fixes = labels.map(([key, value]) => change(at(volume, 'metadata.labels', key), value));
    yield {
      variant: 'labels',
      values,
      sides: [inClaim('selector'), at(volume, 'metadata.labels')],
      fixes: [...fixes, remove(inClaim('selector'))],
    };
  }
}

const isProvisioned = ({ metadata }: KubeObject): boolean =>
  metadata.annotations?.['pv.kubernetes.io/provisioned-by'] !== undefined;

function pendingClaim(cluster: Cluster, one: Claim, volumes: readonly KubeObject[]): Omit<Mistake, 'rule'> | undefined {
  const { storageClassName = '', volumeName } = one.claim.spec;
  const storageClass = cluster.get('StorageClass', undefined, storageClassName);
  const isDynamic = storageClass && !storageClass.provisioner.endsWith('no-provisioner') && !volumeName;
  const detail = cluster
    .warningsOf(one.claim)
    .find(({ reason, message }) => reason === 'ProvisioningFailed' && !message.endsWith('not found'))?.message;
  if (isDynamic && !detail) return undefined;
  const costOf = (all: readonly Omit<Mistake, 'rule'>[]): number =>
    all.length + Number(all[0]?.variant === 'taken') * 2;
  const [nearest, second] = volumes
    .filter(({ metadata }) => !volumeName || metadata.name === volumeName)
    .map((volume) => [...differences(one, volume)])
    .sort((a, b) => costOf(a) - costOf(b));
  if (nearest) return nearest[0] && { ...nearest[0], values: { ...nearest[0].values, count: second ? 2 : 1 } };
  if (volumeName || (storageClassName && !storageClass)) return undefined;
  const [side, assumes] = [one.at('storageClassName'), cluster.source.files && ('complete' as const)];
  if (isDynamic) return { variant: 'refused', sides: [side], detail, assumes };
  return {
    variant: storageClass ? 'manual' : 'classless',
    sides: present(side, storageClass && at(storageClass, 'provisioner')),
    assumes,
  };
}

export function* claims(cluster: Cluster): Generator<Mistake> {
  const volumes = cluster.own('PersistentVolume').filter((one) => !isProvisioned(one));
  if (cluster.rejected('PersistentVolume', 'StorageClass').length > 0) return;
  const free = volumes.filter(({ status }) => status?.phase === 'Available');
  const isAnyPending = claimsIn(cluster).some(({ effects }) => effects.symptom === 'pending');
  for (const one of claimsIn(cluster)) {
    const pending = one.effects.symptom && pendingClaim(cluster, one, volumes);
    if (pending) yield { rule: 'claim', ...one.effects, ...pending };
    if (pending || isAnyPending || volumes.some(({ metadata }) => metadata.name === one.claim.spec.volumeName))
      continue;
    const isOnlyClaim = claimsIn(cluster).every(({ source }) => source === one.source);
    const meant =
      free.find(({ metadata }) => isSimilar(metadata.name!, one.claim.metadata.name!)) ??
      (isOnlyClaim && cluster.source.files ? free[0] : undefined);
    const [difference] = meant ? differences(one, meant) : [];
    if (difference)
      yield {
        rule: 'claim',
        ...difference,
        values: { ...difference.values, count: volumes.length },
        symptom: 'unusedVolume',
        assumes: 'volume',
      };
  }
}

/** Pods on several nodes that need one volume. */
export function* sharedClaims(cluster: Cluster): Generator<Mistake> {
  for (const { claim, source, users, at: inClaim } of claimsIn(cluster)) {
    const user = users.find(({ trouble }) => /Volume is already|ReadWriteOncePod/.test(trouble?.message ?? ''));
    const count = users.reduce((sum, { object, pods }) => sum + (object.spec.replicas ?? pods.length), 0);
    if (source !== claim || count < 2 || claim.spec.accessModes.some((mode: string) => mode.endsWith('Many'))) continue;
    const shown = user ?? users.find(({ object }) => object.spec.replicas > 1);
    const isAttached = cluster.get('PersistentVolume', undefined, claim.spec.volumeName)?.spec.csi;
    if (!shown || (!user && !(cluster.source.files && isAttached && !shown.spec.affinity?.podAffinity))) continue;
    const hasReplicas = shown.object.spec.replicas > 1;
    const { field } = referencesOf(shown.spec).find(({ name }) => name === claim.metadata.name)!;
    const sides = [
      inClaim('accessModes.0'),
      hasReplicas ? at(shown.object, 'spec.replicas') : inPod(shown, field.join('.')),
    ];
    yield {
      rule: 'sharedClaim',
      variant: sides[0].value,
      values: { total: count },
      sides,
      symptom: user?.trouble!.symptom,
      detail: user?.trouble!.message,
      assumes: sides[0].value === 'ReadWriteOnce' && cluster.source.files?.hasInventedNodes ? 'spread' : undefined,
      fixes: present(hasReplicas && set(sides[1], 1), { ...change(sides[0], 'ReadWriteMany'), isUntestable: true }),
    };
  }
}
