// Puts the diagnosis of each namespace into a student's tile. This file loads when Class view opens.
import { explainCause } from '../../../../app/guide/status/diagnosis/explain.ts';
import { readFacts } from '../../../../app/guide/status/facts.ts';
import { type ClusterDiagnosis, diagnose } from '../../../../diagnosis/index.ts';
import { failsRequests } from '../../../../diagnosis/mistakes.ts';
import type { Mistake } from '../../../../diagnosis/model.ts';
import { type Problem, problemsWhere } from '../../../../diagnosis/problems.ts';
import type { PodSigns } from '../../../../diagnosis/signs/pods.ts';
import { withoutLines, wordsOf } from '../../../../diagnosis/words.ts';
import { groupBy, isOneOf } from '../../../../protocol/collections.ts';
import type { ObjectRecord } from '../../../../protocol/index.ts';
import { clusterAt, sayIn } from '../../../../app/guide/status/diagnosis/page-cluster.ts';
import { type Language, translate } from '../../../../app/i18n/index.ts';
import type { Store } from '../../../../app/state/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { objectsOf } from '../../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../../read-cluster/pod-status.ts';
import { isActive, nodeNameOf } from '../../../../read-cluster/pods.ts';
import type { Trouble, Work } from './standing.ts';

/** A new student's namespace has none of these, apart from the ConfigMap `kube-root-ca.crt`. */
const CREATED =
  `pods deployments replicasets statefulsets daemonsets jobs cronjobs services ingresses configmaps secrets
  persistentvolumeclaims networkpolicies roles`.split(/\s+/);

/** A pod that shows no error counts as starting for this long. */
const STARTING_US = 120 * SECOND_US;

/** For a pod, its STATUS, unless that says too little or changes with every restart. */
function labelOf({ symptom, cause: { id }, signs }: Problem, { world }: Store, language: Language): string {
  const t = translate('classroom', language);
  if (symptom === 'node') return t('trouble.node');
  if (symptom === 'jobFailed') return sayIn(language)('symptoms.jobFailed');
  if (symptom === 'noPods') return id === 'quota' ? t('trouble.quota') : 'FailedCreate';
  if (id === 'crashLoop' || id === 'completes') return 'CrashLoopBackOff';
  if (id === 'oomKilled') return 'OOMKilled';
  if (id === 'liveness' || id === 'readiness' || id === 'hung') return t(`trouble.${id}`);
  const { status } = podStatusOf(world.object(signs.key)!);
  return status === 'Running' ? t('trouble.notReady') : status;
}

/** A mistake that the pods don't show. Students have no traffic, so a wrong port counts before any request fails. */
function mistakeTrouble(mistake: Mistake, language: Language): Trouble | undefined {
  const { rule, symptom, assumes } = mistake;
  const isWrongPort = rule === 'targetPort' && !assumes;
  const isEmpty = symptom === 'noEndpoints' || (rule === 'selector' && symptom);
  const own = isWrongPort ? 'targetPort' : isEmpty && 'noEndpoints';
  if (!own && !failsRequests(mistake) && !isOneOf(symptom, 'unbound', 'noScaling', 'forbidden')) return undefined;
  const say = sayIn(language);
  const words = wordsOf(mistake, say);
  return {
    label: own ? translate('classroom', language)(`trouble.${own}`) : say(`symptoms.${symptom}`),
    explain: () => ({ title: words.title, text: withoutLines(words) }),
  };
}

const ownFirst = (a: Trouble, b: Trouble): number => Number(!!a.isOfNode) - Number(!!b.isOfNode);

/** A quiet problem counts once it has lasted. A failed pod stays in the list, also after a later attempt has worked. */
function isLasting({ isQuiet, signs }: Problem, hasWorkingPod: boolean): boolean {
  const { pod, isReady, waitedUs = 0 } = signs as Partial<PodSigns>;
  return !isQuiet || (pod && isActive(pod) ? !isReady && waitedUs > STARTING_US : !hasWorkingPod);
}

function workIn(found: ClusterDiagnosis, objects: readonly ObjectRecord[], store: Store, language: Language): Work {
  const [{ problems, mistakes, silentNodes }, { namespace }] = [found, objects[0]!.object.metadata];
  const records = objects.filter(({ resource }) => resource === 'pods');
  const lost = records.filter((pod) => isActive(pod) && silentNodes.includes(nodeNameOf(pod)));
  const hasWorkingPod = records.map(podStatusOf).some(({ ready, phase }) => ready || phase === 'Succeeded');
  const own = [
    ...problemsWhere(problems, ({ values }) => values['namespace'] === namespace).filter((one) =>
      isLasting(one, hasWorkingPod),
    ),
    ...problemsWhere(problems, ({ key }) => lost.some((pod) => key === `nodes/${nodeNameOf(pod)}`)),
  ];
  const ownMistakes = mistakes.filter(({ sides }) => sides[0]?.object?.namespace === namespace);
  // A tile names the root cause instead of the pod that waits for it.
  const isEffect = ({ because, signs, mistakes: behind }: Problem): boolean =>
    own.some(({ id }) => id === because?.id) ||
    (!!signs.unreached && behind.some((one) => ownMistakes.includes(one) && mistakeTrouble(one, language)));
  const roots = own.filter((one) => !isEffect(one));
  const troubles = roots.map((one) => ({
    label: labelOf(one, store, language),
    isOfNode: one.symptom === 'node',
    explain: () =>
      explainCause(
        { ...one, because: undefined, isQuiet: false },
        { store, facts: readFacts(store), language, mistakes },
      ),
  }));
  const others = ownMistakes.filter((one) => !roots.some((problem) => problem.mistakes.includes(one)));
  return {
    pods: records.map((pod) => (lost.includes(pod) ? { ...podStatusOf(pod), tone: 'lost' } : podStatusOf(pod))),
    troubles: [...troubles, ...others.flatMap((one) => mistakeTrouble(one, language) ?? [])].sort(ownFirst),
    isWaiting:
      records.some((pod) => isActive(pod) && !podStatusOf(pod).ready) ||
      objects.some(({ object: { spec, status } }) => spec?.replicas > (status?.readyReplicas ?? 0)),
  };
}

/** The present work in each namespace in which something has been created. */
export function readWork(store: Store, language: Language): ReadonlyMap<string, Work> {
  const [{ world, marks }, atUs] = [store, store.playback.getState().nowUs];
  const found = diagnose(clusterAt(store, atUs), { world, marks, atUs });
  const all = CREATED.flatMap((resource) => objectsOf(world, resource));
  const own = all.filter(({ object }) => object.metadata.name !== 'kube-root-ca.crt');
  const created = groupBy(own, ({ object }) => object.metadata.namespace ?? '');
  return new Map([...created].map(([namespace, objects]) => [namespace, workIn(found, objects, store, language)]));
}
