import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import { compareStrings, sortedEntries } from '../../../apimachinery/equality.ts';
import type { Process } from '../../../engine/index.ts';
import { builtIn } from '../arguments/mapping.ts';
import type { Session } from '../session.ts';
import type { Describer } from './describer.ts';
import { describeEvents } from './events.ts';
import type { Lines } from './lines.ts';
import { describeConditions } from './node.ts';
import { volumeText } from './volumes.ts';

const modes = new Map([
  ['ReadWriteOnce', 'RWO'],
  ['ReadOnlyMany', 'ROX'],
  ['ReadWriteMany', 'RWX'],
  ['ReadWriteOncePod', 'RWOP'],
]);
const modeOrder = ['RWO', 'ROX', 'RWX', 'RWOP'];

function modesText(list: readonly string[] | undefined): string {
  const short = [...new Set((list ?? []).map((mode) => modes.get(mode) ?? mode))];
  return short.sort((a, b) => modeOrder.indexOf(a) - modeOrder.indexOf(b)).join(',');
}

const finalizersText = ({ metadata }: KubeObject): string => `[${(metadata.finalizers ?? []).join(' ')}]`;

/** Source: kubectl describe, describePVC. */
export const describeClaim: Describer = function* (session, object, lines, { showEvents }) {
  const { metadata, spec, status = {} } = object;
  const bound = Boolean(spec.volumeName);
  lines.line(`Name:\t${metadata.name}`);
  lines.line(`Namespace:\t${metadata.namespace}`);
  lines.line(`StorageClass:\t${spec.storageClassName ?? ''}`);
  lines.line(
    metadata.deletionTimestamp
      ? `Status:\tTerminating (lasts ${metadata.deletionTimestamp})`
      : `Status:\t${status.phase ?? ''}`,
  );
  lines.line(`Volume:\t${spec.volumeName ?? ''}`);
  lines.labels(0, metadata.labels);
  lines.annotations(metadata.annotations);
  lines.line(`Finalizers:\t${finalizersText(object)}`);
  lines.line(`Capacity:\t${bound ? (status.capacity?.storage ?? '') : ''}`);
  lines.line(`Access Modes:\t${bound ? modesText(status.accessModes) : ''}`);
  if (spec.volumeMode) lines.line(`VolumeMode:\t${spec.volumeMode}`);
  if (spec.dataSource) dataSource(spec.dataSource as DataSource, lines);
  yield* usedBy(session, object, lines);
  describeConditions(status.conditions ?? [], 'lastProbeTime', lines);
  if (showEvents) yield* describeEvents(session, object, lines);
};

interface DataSource {
  readonly apiGroup?: string;
  readonly kind: string;
  readonly name: string;
}

function dataSource({ apiGroup, kind, name }: DataSource, lines: Lines): void {
  lines.line('DataSource:');
  if (apiGroup !== undefined) lines.at(1, `APIGroup:\t${apiGroup}`);
  lines.at(1, `Kind:\t${kind}`);
  lines.at(1, `Name:\t${name}`);
}

function* usedBy(session: Session, { metadata }: KubeObject, lines: Lines): Process<void> {
  const pods = yield* session.list(builtIn('', 'pods'), metadata.namespace!);
  const users = isStatusFailure(pods)
    ? []
    : (pods as readonly KubeObject[])
        .filter((pod) => claimsOf(pod).includes(metadata.name!))
        .map((pod) => pod.metadata.name!);
  lines.line(`Used By:\t${users.sort(compareStrings).join('\n\t') || '<none>'}`);
}

const claimsOf = ({ spec }: KubeObject): (string | undefined)[] =>
  ((spec.volumes ?? []) as readonly { persistentVolumeClaim?: { claimName: string } }[]).map(
    (volume) => volume.persistentVolumeClaim?.claimName,
  );

/** Source: kubectl describe, describePersistentVolume. */
export const describeVolume: Describer = function* (session, object, lines, { showEvents }) {
  const { metadata, spec, status = {} } = object;
  lines.line(`Name:\t${metadata.name}`);
  lines.labels(0, metadata.labels);
  lines.annotations(metadata.annotations);
  lines.line(`Finalizers:\t${finalizersText(object)}`);
  lines.line(`StorageClass:\t${spec.storageClassName ?? ''}`);
  lines.line(`Status:\t${metadata.deletionTimestamp ? 'Terminating' : (status.phase ?? '')}`);
  lines.line(`Claim:\t${spec.claimRef ? `${spec.claimRef.namespace}/${spec.claimRef.name}` : ''}`);
  lines.line(`Reclaim Policy:\t${spec.persistentVolumeReclaimPolicy ?? ''}`);
  lines.line(`Access Modes:\t${modesText(spec.accessModes)}`);
  if (spec.volumeMode) lines.line(`VolumeMode:\t${spec.volumeMode}`);
  lines.line(`Capacity:\t${spec.capacity?.storage ?? ''}`);
  affinity(spec.nodeAffinity as Affinity | undefined, lines);
  lines.line(`Message:\t${status.message ?? ''}`);
  lines.line('Source:');
  lines.raw(volumeText(spec, true));
  if (showEvents) yield* describeEvents(session, object, lines);
};

/** Source: kubectl describe, describeStorageClass. */
export const describeStorageClass: Describer = function* (session, object, lines, { showEvents }) {
  const { metadata } = object;
  const pairs = (map: Readonly<Record<string, string>> | undefined): string =>
    sortedEntries(map)
      .map(([key, value]) => `${key}=${value}`)
      .join(',') || '<none>';
  const isDefault = metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true';
  lines.line(`Name:\t${metadata.name}`);
  lines.line(`IsDefaultClass:\t${isDefault ? 'Yes' : 'No'}`);
  lines.line(`Annotations:\t${pairs(metadata.annotations)}`);
  lines.line(`Provisioner:\t${object.provisioner}`);
  lines.line(`Parameters:\t${pairs(object.parameters)}`);
  lines.line(
    `AllowVolumeExpansion:\t${object.allowVolumeExpansion === undefined ? '<unset>' : object.allowVolumeExpansion ? 'True' : 'False'}`,
  );
  if (object.mountOptions?.length > 0) lines.line(`MountOptions:\n  ${(object.mountOptions as string[]).join('\n  ')}`);
  else lines.line('MountOptions:\t<none>');
  if (object.reclaimPolicy) lines.line(`ReclaimPolicy:\t${object.reclaimPolicy}`);
  if (object.volumeBindingMode) lines.line(`VolumeBindingMode:\t${object.volumeBindingMode}`);
  if (object.allowedTopologies) topologies(object.allowedTopologies as readonly Topology[], lines);
  if (showEvents) yield* describeEvents(session, object, lines);
};

interface Topology {
  readonly matchLabelExpressions?: readonly { readonly key: string; readonly values: readonly string[] }[];
}

/** Source: kubectl describe, printAllowedTopologies. */
function topologies(terms: readonly Topology[], lines: Lines): void {
  lines.line('AllowedTopologies:\t');
  terms.forEach(({ matchLabelExpressions = [] }, i) => {
    const texts = matchLabelExpressions.map(({ key, values }) => `${key} in [${values.join(', ')}]`);
    lines.at(1, `Term ${i}:\t${texts.join('\n  \t') || '<none>'}`);
  });
}

interface Affinity {
  readonly required?: {
    readonly nodeSelectorTerms: readonly {
      readonly matchExpressions?: readonly {
        readonly key: string;
        readonly operator: string;
        readonly values?: readonly string[];
      }[];
    }[];
  };
}

function affinity(wanted: Affinity | undefined, lines: Lines): void {
  if (!wanted?.required) return lines.line('Node Affinity:\t<none>');
  lines.line('Node Affinity:\t');
  lines.at(1, 'Required Terms:\t');
  wanted.required.nodeSelectorTerms.forEach(({ matchExpressions = [] }, i) => {
    const texts = matchExpressions.map(
      ({ key, operator, values = [] }) =>
        `${key} ${operator.toLowerCase()}${values.length > 0 ? ` [${values.join(', ')}]` : ''}`,
    );
    lines.raw(`    Term ${i}:\t${texts.join('\n    \t') || '<none>'}\n`);
  });
}
