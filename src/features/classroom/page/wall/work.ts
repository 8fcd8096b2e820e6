// Puts the diagnosis of each namespace into a student's tile. This file loads when Class view opens.
import {
  diagnoseNamespace,
  failedNodeOf,
  type Finding,
  type Survey,
  surveyCluster,
} from '../../../../app/guide/status/diagnosis/survey.ts';
import type { Mistake } from '../../../../diagnosis/model.ts';
import { withoutLines, wordsOf } from '../../../../diagnosis/words.ts';
import { groupBy } from '../../../../protocol/collections.ts';
import type { ObjectRecord } from '../../../../protocol/index.ts';
import { sayIn } from '../../../../app/guide/status/diagnosis/page-cluster.ts';
import { type Language, translate } from '../../../../app/i18n/index.ts';
import type { Store } from '../../../../app/state/index.ts';
import { objectsOf } from '../../../../read-cluster/objects.ts';
import { podStatusOf } from '../../../../read-cluster/pod-status.ts';
import { isActive } from '../../../../read-cluster/pods.ts';
import type { Trouble, Work } from './standing.ts';

/** A new student's namespace has none of these, apart from the ConfigMap `kube-root-ca.crt`. */
const CREATED =
  `pods deployments replicasets statefulsets daemonsets jobs cronjobs services ingresses configmaps secrets
  persistentvolumeclaims networkpolicies roles`.split(/\s+/);

const isOfNode = ({ signs }: Finding): boolean => signs.key.startsWith('nodes/');

/** For a pod, its STATUS, unless that says too little or changes with every restart. */
function labelOf({ language }: Survey, finding: Finding): string {
  const t = translate('classroom', language);
  const [{ id }, pod] = [finding.cause, finding.pod];
  if (isOfNode(finding)) return t('trouble.node');
  if (!pod) return id === 'quota' ? t('trouble.quota') : 'FailedCreate';
  if (id === 'crashLoop' || id === 'completes') return 'CrashLoopBackOff';
  if (id === 'oomKilled') return 'OOMKilled';
  if (id === 'liveness' || id === 'readiness' || id === 'hung') return t(`trouble.${id}`);
  const { status } = podStatusOf(pod);
  return status === 'Running' ? t('trouble.notReady') : status;
}

/** A mistake that the pods don't show. Students have no traffic, so a wrong port counts before any request fails. */
function mistakeTrouble({ language }: Survey, mistake: Mistake): Trouble | undefined {
  const { rule, symptom = '', assumes } = mistake;
  const isWrongPort = rule === 'targetPort' && !assumes;
  if (!isWrongPort && !/noEndpoints|requests|call|unbound|noScaling|forbidden/i.test(symptom)) return undefined;
  const say = sayIn(language);
  const words = wordsOf(mistake, say);
  const own = isWrongPort ? 'targetPort' : (rule === 'selector' || symptom === 'noEndpoints') && 'noEndpoints';
  return {
    label: own ? translate('classroom', language)(`trouble.${own}`) : say(`symptoms.${symptom}`),
    explain: () => ({ title: words.title, text: withoutLines(words) }),
  };
}

const ownFirst = (a: Trouble, b: Trouble): number => Number(!!a.isOfNode) - Number(!!b.isOfNode);

function workIn(found: Survey, namespace: string, objects: readonly ObjectRecord[]): Work {
  const records = objects.filter(({ resource }) => resource === 'pods');
  const { findings, otherMistakes } = diagnoseNamespace(found, namespace, records);
  const troubles = findings.map((one) => ({
    label: labelOf(found, one),
    isOfNode: isOfNode(one),
    explain: one.explain,
  }));
  return {
    pods: records.map((pod) => (failedNodeOf(found, pod) ? { ...podStatusOf(pod), tone: 'lost' } : podStatusOf(pod))),
    troubles: [...troubles, ...otherMistakes.flatMap((one) => mistakeTrouble(found, one) ?? [])].sort(ownFirst),
    isWaiting:
      records.some((pod) => isActive(pod) && !podStatusOf(pod).ready) ||
      objects.some(({ object: { spec, status } }) => spec?.replicas > (status?.readyReplicas ?? 0)),
  };
}

/** The present work in each namespace in which something has been created. */
export function readWork(store: Store, language: Language): ReadonlyMap<string, Work> {
  const found = surveyCluster(store, language);
  const all = CREATED.flatMap((resource) => objectsOf(store.world, resource));
  const own = all.filter(({ object }) => object.metadata.name !== 'kube-root-ca.crt');
  const created = groupBy(own, ({ object }) => object.metadata.namespace ?? '');
  return new Map([...created].map(([namespace, objects]) => [namespace, workIn(found, namespace, objects)]));
}
