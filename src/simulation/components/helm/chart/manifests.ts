import { compareStrings } from '../../../apimachinery/equality.ts';
import { Budget, MAX_STEPS } from '../../../apimachinery/go-template/budget.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import { type Value, weightOf } from '../../../apimachinery/go-template/values.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { splitNames } from '../../../contracts/support.ts';
import type { Chart, ChartFiles } from './chart.ts';
import { pasteNotes, readPastedMap } from './paste-mistakes.ts';

/** One YAML document, and the template that it came from. */
export interface Document {
  readonly path: string;
  readonly manifest: string;
}

/** A hook as a release stores it. */
export interface Hook extends Document {
  readonly name: string;
  readonly kind: string;
  readonly events: readonly string[];
  readonly weight?: number;
  readonly delete_policies?: readonly string[];
  last_run: { readonly started_at?: string; readonly completed_at?: string; readonly phase: string };
}

/** Other kinds follow, in alphabetical order. Source: helm.sh/docs/intro/using_helm. */
const INSTALL_ORDER = splitNames(`PriorityClass Namespace NetworkPolicy ResourceQuota LimitRange PodSecurityPolicy
  PodDisruptionBudget ServiceAccount Secret SecretList ConfigMap StorageClass PersistentVolume PersistentVolumeClaim
  CustomResourceDefinition ClusterRole ClusterRoleList ClusterRoleBinding ClusterRoleBindingList Role RoleList RoleBinding
  RoleBindingList Service DaemonSet Pod ReplicationController ReplicaSet Deployment HorizontalPodAutoscaler StatefulSet Job
  CronJob IngressClass Ingress APIService MutatingWebhookConfiguration ValidatingWebhookConfiguration`);
const HOOK_EVENT = /^((pre|post)-(install|upgrade|rollback|delete)|test)$/;

/** The reverse, except that Services go before the workloads. Source: helm v4.2.0 kind_sorter.go. */
const UNINSTALL_ORDER = INSTALL_ORDER.toReversed().flatMap((kind) =>
  kind === 'Service' ? [] : kind === 'CronJob' ? ['Service', kind] : kind,
);
const STEPS_PER_DOCUMENT = 500;

function compareIn(order: readonly string[], a: string, b: string): number {
  const rankOf = (kind: string): number => (order.includes(kind) ? order.indexOf(kind) : order.length);
  return rankOf(a) - rankOf(b) || compareStrings(a, b);
}

/** Sorts kinds into the order in which they're deleted. */
export const compareForUninstall = (a: string, b: string): number => compareIn(UNINSTALL_ORDER, a, b);

const listIn = (text: Value): string[] =>
  textOf(text ?? '')
    .toLowerCase()
    .split(/[\s,]+/)
    .filter(Boolean);

function documentsIn(budget: Budget, path: string, text: string, onNote?: (note: string) => void) {
  const parts = text
    .trimStart()
    .split(/(?:^|\n)---/)
    .map((part) => part.trimStart())
    .filter(Boolean);
  return parts.map((manifest, i) => {
    const name = `${parts.length > 1 ? `document ${i + 1} in ` : ''}the output of ${path}`;
    const fields = readPastedMap(manifest, `YAML parse error on ${path}`, name);
    budget.spend(STEPS_PER_DOCUMENT + 2 * weightOf(fields));
    for (const note of pasteNotes(manifest, name)) onNote?.(note);
    const { kind, metadata } = fields as Partial<KubeObject>;
    return { path, manifest, kind: textOf(kind ?? ''), metadata };
  });
}

/** Splits rendered templates into objects and hooks, in the order of installation. Throws HelmError or LimitError. */
export function sortDocuments(
  outputs: ChartFiles,
  onNote?: (note: string) => void,
): { readonly documents: Document[]; readonly hooks: Hook[] } {
  const budget = new Budget(MAX_STEPS, 'the rendered manifests are too large');
  const all = [...outputs].flatMap(([path, text]) =>
    path.endsWith('NOTES.txt') ? [] : documentsIn(budget, path, text, onNote),
  );
  all.sort((a, b) => compareIn(INSTALL_ORDER, a.kind, b.kind));
  const [documents, hooks] = [[] as Document[], [] as Hook[]];
  for (const { path, manifest, kind, metadata } of all) {
    const annotation = (name: string): Value => metadata?.annotations?.[`helm.sh/${name}`];
    const events = listIn(annotation('hook')).map((event) => event.replace('test-success', 'test'));
    const settings = {
      weight: Math.trunc(Number(annotation('hook-weight'))) || 0,
      delete_policies: listIn(annotation('hook-delete-policy')),
    };
    if (events.length === 0) documents.push({ path, manifest });
    else if (events.every((event) => HOOK_EVENT.test(event)))
      hooks.push({
        name: textOf(metadata?.name ?? ''),
        kind,
        path,
        manifest,
        events,
        last_run: { phase: '' },
        ...settings,
      });
  }
  return { documents, hooks };
}

export const joinDocuments = (documents: readonly Document[]): string =>
  documents.map(({ path, manifest }) => `---\n# Source: ${path}\n${manifest}\n`).join('');

/** The files in `crds/`, which aren't templates. */
export const definitionsOf = (chart: Chart, folder = chart.metadata.name): Document[] => [
  ...[...chart.files].flatMap(([path, manifest]) =>
    /^crds\/.*\.(ya?ml|json)$/.test(path) ? { path: `${folder}/${path}`, manifest } : [],
  ),
  ...chart.subcharts.flatMap((subchart) => definitionsOf(subchart, `${folder}/charts/${subchart.metadata.name}`)),
];
