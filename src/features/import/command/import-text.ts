import {
  IMPORT_LIMITS,
  type ImportOptions,
  type ImportProblem,
  type ImportRefusal,
  type ImportResult,
  type Limitation,
  type LimitationCode,
  type ObjectName,
} from '../logic/types.ts';
import { ZONE_LABEL } from '../../../session/index.ts';
import { groupBy } from '../../../protocol/collections.ts';
import { TOO_LARGE } from './inputs.ts';
import { listOf, plural, wrap } from './text.ts';

const MAX_PROBLEMS = 30;

const LIMITATIONS: Readonly<Record<LimitationCode, string>> = {
  operator: 'No operator runs for',
  webhook: 'Webhooks and aggregated APIs left out',
  'newer-field': 'Fields that need a newer Kubernetes removed',
  'unknown-field': 'Unknown fields removed; check the spelling',
  'unknown-kind': 'Unknown kinds left out',
  'no-effect': 'Stored, but without effect',
  volume: 'Volumes replaced with simulated ones',
  scheduler: 'Placed by the default scheduler instead',
  'not-running': 'Left out, because not running',
  'node-not-ready': 'Nodes that were NotReady or under pressure, imported as cordoned',
  'pod-not-ready': "Pods that weren't Ready in the dump, whose replacements will be",
  'volume-guessed': "Claims whose volume is guessed, usually as a disk in its pod's zone (add pv to the dump)",
  'readiness-gate': 'Readiness gates removed',
};

const nameText = ({ kind, namespace, name }: ObjectName): string =>
  `${kind} ${namespace ? `${namespace}/` : ''}${name}`;

const limitationText = ({ object, detail }: Limitation): string => nameText(object) + (detail ? ` (${detail})` : '');

function problemLines(problems: readonly ImportProblem[]): string[] {
  const lines = problems.slice(0, MAX_PROBLEMS).flatMap(({ object, path, line, message }) => {
    const place = path && (line === undefined ? path : `${path}:${line}`);
    return wrap([place, object && nameText(object), message].filter(Boolean).join(': '), 2);
  });
  const more = problems.length - MAX_PROBLEMS;
  return more > 0 ? [...lines, `  ${more} more; --json lists all of them`] : lines;
}

const section = (title: string, lines: readonly string[]): string[] => (lines.length > 0 ? [title, ...lines] : []);

function otherFileLines({ otherFiles = [], kustomizations }: ImportResult['summary'], isChosen: boolean): string[] {
  const pathsOf = (imported: boolean): string =>
    listOf(otherFiles.filter(({ isImported }) => isImported === imported).map(({ path }) => path));
  const [read, left] = [pathsOf(true), pathsOf(false)];
  return [
    ...(left
      ? wrap(`Left out, because the kustomization doesn't list them: ${left}. To add one, name it as a FILE.`)
      : []),
    ...(read && !isChosen
      ? wrap(
          `Also read, although no kustomization lists them: ${read}. To leave them out, use --kustomization ${kustomizations[0]}`,
        )
      : []),
  ];
}

function versionLine({ kubernetesVersion, dumpVersion }: ImportResult['summary']): string {
  const runs = `It runs Kubernetes v${kubernetesVersion}`;
  if (dumpVersion === undefined) return `${runs}.`;
  return dumpVersion === kubernetesVersion
    ? `${runs}, like the nodes in the dump.`
    : `${runs}, the nearest simulated version to the dump's v${dumpVersion}.`;
}

/** What the import found, added and left out. */
export function importLines({ summary, session, readyPods }: ImportResult, options: ImportOptions): string[] {
  const { found, added, limitations, problems, kustomizations, secretsReplaced } = summary;
  const { nodes } = session.topology;
  const objects = found.reduce((sum, { count }) => sum + count, 0);
  const isMadeUp = !summary.cluster || options.shape !== undefined;
  const hasZones = isMadeUp || summary.cluster!.zones > 0;
  const zoneCount = isMadeUp ? new Set(nodes.map(({ zone }) => zone)).size : summary.cluster!.zones;
  const zones = hasZones ? `in ${plural(zoneCount, 'zone')}` : 'without zone labels';
  const unlabeled = isMadeUp || !hasZones ? [] : nodes.filter(({ labels }) => !labels?.[ZONE_LABEL]);
  const size = isMadeUp
    ? ` The nodes are made up, with ${nodes[0]!.cpu} CPUs and ${nodes[0]!.memory} each. To change them, for example if ` +
      'pods are Pending, use --nodes, --zones, --cpu and --memory.'
    : '';
  const built = options.kustomization ?? kustomizations[0];
  const skipped = kustomizations.filter((folder) => folder !== built);
  return [
    ...wrap(
      `Read ${plural(objects, 'object')}. The cluster has ${plural(nodes.length, 'node')} ${zones} and ` +
        `${plural(readyPods, 'Ready pod')}.${size}`,
      0,
      0,
    ),
    versionLine(summary),
    ...(unlabeled.length > 0
      ? wrap(`Nodes without a zone label, which no zone failure includes: ${listOf(unlabeled.map(({ name }) => name))}`)
      : []),
    ...(skipped.length > 0
      ? wrap(`Built the kustomization in ${built}. For another, use --kustomization with: ${listOf(skipped)}`)
      : []),
    ...otherFileLines(summary, options.kustomization !== undefined),
    ...(secretsReplaced > 0 ? [`Replaced the values of ${plural(secretsReplaced, 'Secret')}.`] : []),
    ...(summary.cluster && !found.some(({ kind }) => kind === 'PodDisruptionBudget')
      ? wrap(
          'The dump has no PodDisruptionBudgets. If the cluster has any, export them too: they change how drains end.',
        )
      : []),
    ...(added.length > 0 ? wrap(`Added: ${listOf(added.map(nameText))}`) : []),
    ...section(
      'Not simulated:',
      [...groupBy(limitations, ({ code }) => code).values()].flatMap((same) =>
        wrap(`${LIMITATIONS[same[0]!.code]}: ${listOf(same.map(limitationText), 4)}`, 2),
      ),
    ),
    ...section('Not imported:', problemLines(problems)),
  ];
}

/** Why nothing was imported, and what to do about it. */
export function refusalLines(refusal: ImportRefusal, command: string): string[] {
  if (refusal.code === 'too-large') {
    const { limit } = refusal;
    if (limit === 'characters') return [TOO_LARGE];
    return [
      `the cluster has more than ${IMPORT_LIMITS[limit]} ${limit}; ${limit === 'pods' ? 'import fewer workloads or lower their replicas' : 'export fewer nodes'}`,
    ];
  }
  if (refusal.code === 'helm-chart')
    return [
      `this Helm chart gave no objects; try: helm template CHART | kubeglass ${command} -`,
      ...problemLines(refusal.problems),
    ];
  if (refusal.code === 'empty') return ['no Kubernetes objects could be read', ...problemLines(refusal.problems)];
  return [
    'this is a kubeconfig, and Kubeglass never connects to a cluster; export the objects instead:',
    `  kubectl get all,nodes,pdb,pvc,pv,priorityclass -A -o yaml | kubeglass ${command} -`,
  ];
}

/** The error for a `--kustomization` that the files don't have. */
export const kustomizationError = (
  { kustomizations }: Pick<ImportResult['summary'], 'kustomizations'>,
  { kustomization }: ImportOptions,
): string | false =>
  kustomization !== undefined &&
  !kustomizations.includes(kustomization) &&
  `--kustomization must be one of the folders with a kustomization: ${listOf(kustomizations) || 'none'}`;
