import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure, type Status } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { kinds } from '../../../kinds/registry.ts';
import { type Mapping, printedKind } from '../arguments/mapping.ts';
import type { Flags } from '../arguments/parse.ts';
import { dryRunOf, dryRunSuffix } from '../change.ts';
import { fail, type Failure } from '../errors.ts';
import { lastAppliedText } from '../last-applied.ts';
import type { ManifestObject } from '../manifest/read.ts';
import { placeOf, type Session } from '../session.ts';

/** The kinds that `--prune` checks by default. Source: kubectl pkg/util/prune, GetRESTMappings. */
const defaults = [
  '/ConfigMap',
  '/Endpoints',
  '/Namespace',
  '/PersistentVolumeClaim',
  '/PersistentVolume',
  '/Pod',
  '/ReplicationController',
  '/Secret',
  '/Service',
  'batch/Job',
  'batch/CronJob',
  'networking.k8s.io/Ingress',
  'apps/DaemonSet',
  'apps/Deployment',
  'apps/ReplicaSet',
  'apps/StatefulSet',
];

/** Returns the kinds that `--prune` may delete, or undefined without it. Fails if the flags are inconsistent. */
export function pruneOf(flags: Flags): readonly Mapping[] | undefined {
  if (!flags.bool('prune')) return undefined;
  if (flags.text('selector') === '' && !flags.bool('all')) {
    fail(
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    );
  }
  const listed = flags.list('prune-allowlist').map(entry);
  const wanted = listed.length > 0 ? listed : defaults;
  return wanted.flatMap((key) => kinds.filter(({ group, kind }) => `${group}/${kind}` === key));
}

function entry(text: string): string {
  const parts = text.split('/');
  if (parts.length !== 3) fail(`invalid GroupVersionKind format: ${text}, please follow <group/version/kind>`);
  return `${parts[0] === 'core' ? '' : parts[0]}/${parts[2]}`;
}

/**
 * Deletes previously applied objects that match the labels and weren't applied this time. Source: kubectl
 * cmd/apply/prune.go.
 */
export function* prune(
  session: Session,
  flags: Flags,
  applied: readonly ManifestObject[],
  mappings: readonly Mapping[],
): Process<Failure[]> {
  const kept = new Set(
    applied.map(({ mapping, namespace, name }) => `${mapping.group}/${mapping.kind}/${namespace}/${name}`),
  );
  const namespaces = [...new Set(applied.map(({ namespace }) => namespace).filter((namespace) => namespace !== ''))];
  const failures: Failure[] = [];
  const [inside, outside] = [
    mappings.filter(({ namespaced }) => namespaced),
    mappings.filter(({ namespaced }) => !namespaced),
  ];
  for (const namespace of namespaces)
    for (const mapping of inside) failures.push(...(yield* pruneKind(session, flags, kept, mapping, namespace)));
  for (const mapping of outside) failures.push(...(yield* pruneKind(session, flags, kept, mapping, '')));
  return failures;
}

function* pruneKind(
  session: Session,
  flags: Flags,
  kept: ReadonlySet<string>,
  mapping: Mapping,
  namespace: string,
): Process<Failure[]> {
  const found = yield* session.list(mapping, namespace, { labelSelector: flags.text('selector') || undefined });
  if (isStatusFailure(found)) return [{ status: found }];
  for (const object of found as readonly KubeObject[]) {
    const { name } = object.metadata;
    if (lastAppliedText(object) === undefined || kept.has(`${mapping.group}/${mapping.kind}/${namespace}/${name}`))
      continue;
    const status = yield* deleteOne(session, flags, mapping, namespace, name!);
    if (status) return [{ status }];
    session.line(
      flags.text('output') === 'name'
        ? `${printedKind(mapping)}/${name}`
        : `${printedKind(mapping)}/${name} pruned${dryRunSuffix(flags)}`,
    );
  }
  return [];
}

function* deleteOne(
  session: Session,
  flags: Flags,
  mapping: Mapping,
  namespace: string,
  name: string,
): Process<Status | undefined> {
  if (dryRunOf(flags) === 'client') return undefined;
  const query = { propagationPolicy: 'Background' as const, ...(dryRunOf(flags) === 'server' ? { dryRun: true } : {}) };
  const reply = yield* session.send<KubeObject>({ ...placeOf(mapping, namespace), verb: 'delete', name, query });
  return isStatusFailure(reply) ? reply : undefined;
}
