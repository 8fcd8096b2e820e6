import { type Difference, type Divergence, MAX_SUMMARIZED, type Summary } from '../../protocol/sessions/differences.ts';
import type { KubeObject } from '../apimachinery/meta.ts';

interface Condition {
  readonly type: string;
  readonly status: string;
}

const isTrue = ({ status }: KubeObject, type: string): boolean =>
  (status?.conditions as readonly Condition[] | undefined)?.some((one) => one.type === type && one.status === 'True') ??
  false;

const replicas = ({ spec, status }: KubeObject): string => `${status?.readyReplicas ?? 0}/${spec?.replicas ?? 0}`;
const readiness = (object: KubeObject): string => (isTrue(object, 'Ready') ? 'Ready' : 'NotReady');
const phase = ({ status }: KubeObject): string => String(status?.phase ?? '');
const none = (): string => '';

/** The resources in a summary, with their statuses in kubectl's words. If there are too many, the first ones stay. */
const statuses: Readonly<Record<string, (object: KubeObject) => string>> = {
  statefulsets: replicas,
  deployments: replicas,
  daemonsets: ({ status }) => `${status?.numberReady ?? 0}/${status?.desiredNumberScheduled ?? 0}`,
  jobs: (job) => ['Complete', 'Failed'].find((type) => isTrue(job, type)) ?? 'Running',
  pods: (pod) => (phase(pod) === 'Running' ? readiness(pod) : phase(pod)),
  persistentvolumeclaims: phase,
  services: none,
  configmaps: none,
  nodes: readiness,
};

/** Leaves out what a controller manages, and what every cluster has. */
const isUsers = ({ metadata: { name, namespace = '', ownerReferences = [] } }: KubeObject): boolean =>
  ownerReferences.length === 0 &&
  !namespace.startsWith('kube-') &&
  name !== 'kubernetes' &&
  name !== 'kube-root-ca.crt';

type Read = (resource: string) => readonly KubeObject[];

const entriesOf = (read: Read): (readonly [key: string, status: string])[] =>
  Object.entries(statuses).flatMap(([resource, statusOf]) =>
    read(resource)
      .filter(isUsers)
      .map((object) => {
        const { namespace, name } = object.metadata;
        return [[resource, namespace, name].filter(Boolean).join('/'), statusOf(object).slice(0, 80)] as const;
      }),
  );

/** Summarizes the user's main objects. It has their names and statuses, and none of their content. */
export const summaryOf = (read: Read): Summary => Object.fromEntries(entriesOf(read).slice(0, MAX_SUMMARIZED));

const isUnhealthy = (status: string): boolean => /^(NotReady|Pending|Failed|Lost|(\d+)\/(?!\2$)\d+)$/.test(status);

/** Compares the objects with a saved summary. Without one, it lists the objects that aren't healthy. */
export function divergenceFrom(summary: Summary | undefined, read: Read): Divergence {
  const replayed = new Map(entriesOf(read));
  const saved = new Map(Object.entries(summary ?? {}));
  // A full summary may have left objects out, so those can't be called new.
  const keys = new Set([...saved.keys(), ...(saved.size < MAX_SUMMARIZED ? replayed.keys() : [])]);
  const differences = [...keys]
    .map((key): Difference => ({ key, saved: saved.get(key), replayed: replayed.get(key) }))
    .filter((one) => (summary ? one.saved !== one.replayed : isUnhealthy(one.replayed!)));
  return { differences: differences.slice(0, MAX_SUMMARIZED), hasSummary: summary !== undefined };
}
