import { compareStrings } from '../../../apimachinery/equality.ts';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import type { Value } from '../../../apimachinery/go-template/values.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { splitNames } from '../../../contracts/support.ts';
import { type Chart, type ChartFiles, readMap } from './chart.ts';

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

const rankOf = (kind: string): number =>
  INSTALL_ORDER.includes(kind) ? INSTALL_ORDER.indexOf(kind) : INSTALL_ORDER.length;
const listIn = (text: Value): string[] =>
  textOf(text ?? '')
    .toLowerCase()
    .split(/[\s,]+/)
    .filter(Boolean);

/** Splits rendered templates into ordinary objects and hooks, in the order of installation. Throws HelmError. */
export function sortDocuments(outputs: ChartFiles): { readonly documents: Document[]; readonly hooks: Hook[] } {
  const all = [...outputs].flatMap(([path, text]) => {
    const parts = path.endsWith('NOTES.txt') ? [] : text.trimStart().split(/(?:^|\n)---/);
    return parts
      .map((part) => part.trimStart())
      .filter(Boolean)
      .map((manifest) => {
        const object = readMap(manifest, `YAML parse error on ${path}`) as Partial<KubeObject>;
        return { path, manifest, kind: textOf(object.kind ?? ''), metadata: object.metadata };
      });
  });
  all.sort((a, b) => rankOf(a.kind) - rankOf(b.kind) || compareStrings(a.kind, b.kind));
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
