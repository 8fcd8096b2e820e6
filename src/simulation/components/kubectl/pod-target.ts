import type { KubeObject } from '../../apimachinery/meta.ts';
import { selectorFromLabelSelector } from '../../apimachinery/labels.ts';
import { isStatusFailure } from '../../apimachinery/status.ts';
import type { Process } from '../../engine/index.ts';
import { builtIn, mappingOf, requireRegistered } from './arguments/mapping.ts';
import { fail, failWith } from './errors.ts';
import type { Session } from './session.ts';

/**
 * Resolves `POD` or `TYPE/NAME` to a pod. For a workload or Service, it's the first pod. Source: kubectl
 * pkg/polymorphichelpers, attachablepodforobject.go.
 */
export function* podFor(
  session: Session,
  word: string,
): Process<{ readonly pod: KubeObject; readonly through: KubeObject }> {
  const parts = word.split('/');
  if (parts.length > 2) fail('arguments in resource/name form may not have more than one slash');
  const [type, name] = parts.length === 2 ? parts : ['pods', word];
  const mapping = yield* mappingOf(session, type);
  const through = yield* session.get(mapping, session.namespace, name);
  if (isStatusFailure(through)) return failWith(through);
  requireRegistered(mapping);
  const object = through as KubeObject;
  if (mapping.kind === 'Pod') return { pod: object, through: object };
  const selector =
    mapping.kind === 'Service' || mapping.kind === 'ReplicationController'
      ? { matchLabels: object.spec.selector as Record<string, string> }
      : object.spec?.selector;
  if (!selector)
    return fail(
      `cannot attach to *${mapping.version}.${mapping.kind}: selector for *${mapping.version}.${mapping.kind} not implemented`,
    );
  const pods = yield* session.list(builtIn('', 'pods'), session.namespace, {
    labelSelector: selectorFromLabelSelector(selector).toString(),
  });
  if (isStatusFailure(pods)) return failWith(pods);
  const running =
    (pods as readonly KubeObject[]).find(
      ({ status, metadata }) => status?.phase === 'Running' && !metadata.deletionTimestamp,
    ) ?? pods[0];
  return running ? { pod: running, through: object } : fail('timed out waiting for the condition');
}

const namesOf = (list: unknown): string[] => ((list ?? []) as readonly { name: string }[]).map(({ name }) => name);

/**
 * Returns the default container and prints a notice about it. Source: kubectl pkg/cmd/util/podcmd,
 * FindOrDefaultContainerByName.
 */
export function defaultContainer(session: Session, pod: KubeObject, quiet = false): string {
  const [names, all] = [namesOf(pod.spec.containers), listedContainers(pod)];
  const annotated = pod.metadata.annotations?.['kubectl.kubernetes.io/default-container'];
  if (annotated !== undefined && names.includes(annotated)) return annotated;
  if (all.length > 1 && !quiet) session.err(`Defaulted container "${names[0]}" out of: ${all.join(', ')}\n`);
  return names[0];
}

const listedContainers = ({ spec }: KubeObject): string[] => [
  ...namesOf(spec.containers),
  ...namesOf(spec.ephemeralContainers).map((name) => `${name} (ephem)`),
  ...namesOf(spec.initContainers).map((name) => `${name} (init)`),
];

/** kubectl's error if the pod has no such container. Before v1.36, it's `earlier`, which differs by command. */
export function containerError(session: Session, pod: KubeObject, name: string, earlier?: string): string | undefined {
  const all = listedContainers(pod);
  if (name === '' || all.some((one) => one.split(' ')[0] === name)) return undefined;
  if (!session.release.has('ListsValidContainers')) return earlier;
  return `container ${name} is not valid for pod ${pod.metadata.name} out of: ${all.join(', ')}`;
}
