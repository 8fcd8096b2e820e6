// Puts the verdict together: the mistakes, and what else the running cluster shows.
import { compact } from '../../../../app/guide/document/model.ts';
import type { KnownProblem } from '../../../../app/guide/status/diagnosis/diagnoser.ts';
import { mistakesIn } from '../../../../diagnosis/index.ts';
import { confirmOff } from '../../../../app/guide/status/footer/remedy.ts';
import { type Translate, translate } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { SYSTEM_NAMESPACE } from '../../../../diagnosis/cluster.ts';
import { objectsIn } from '../../../../diagnosis/model.ts';
import { selectedBy, WORKLOAD_KINDS } from '../../../../diagnosis/workloads.ts';
import type { Say } from '../../../../diagnosis/words.ts';
import { isOneOf } from '../../../../protocol/collections.ts';
import type { ObjectRecord } from '../../../../protocol/index.ts';
import { runsStandIn } from '../../../../read-cluster/containers.ts';
import { isReady, isTerminating, keyOf, objectsOf } from '../../../../read-cluster/objects.ts';
import { controllerOf, lineageOf } from '../../../../read-cluster/owners.ts';
import { nodeNameOf } from '../../../../read-cluster/pods.ts';
import { doubtWords } from '../../logic/check/verdict.ts';
import { isSameObject } from '../../logic/user-files/outline.ts';
import type { Run } from '../editor/last-run.ts';
import { entryOf } from '../editor/link.ts';
import { appliedFindings, terminalFindings } from './applied.ts';
import { bySeverity, type Evidence, type Finding, isProblem } from './finding.ts';
import { cronJobFindings, jobFindings } from './job-findings.ts';
import { mistakeFinding } from './mistake-findings.ts';
import { placesOf, problemFinding, withDoubts, withWholeNames } from './problem-findings.ts';

type Texts = Translate<'ownYaml'>;

const ownObjects = (resource: string, { files }: Run): ObjectRecord[] =>
  objectsOf(store().world, resource).filter(
    (one) => !SYSTEM_NAMESPACE.test(one.object.metadata.namespace ?? '') || entryOf(store().world, keyOf(one), files),
  );

/** The Services that have no pods only because a workload was rejected. Their selectors aren't to blame. */
function orphanFindings({ run: { summary }, cluster }: Evidence, t: Texts): Finding[] {
  if (cluster.rejected(...WORKLOAD_KINDS).length === 0) return [];
  return cluster
    .own('Service')
    .filter((one) => one.spec.selector && selectedBy(cluster, one).length === 0)
    .flatMap(({ metadata: { name = '', namespace } }) => {
      const isOrphan = summary.written?.orphans.includes(`${namespace}/${name}`);
      const explains = `services/${namespace}/${name}`;
      return { tone: 'done', title: t(isOrphan ? 'orphan' : 'likelyOrphan', { name }), explains };
    });
}

/** Objects that do nothing, although no pod and no request fails because of it. */
function idleFindings({ run }: Evidence, t: Texts): Finding[] {
  const finding = (one: ObjectRecord, title: 'noPods' | 'unbound'): Finding => ({
    tone: 'wait',
    title: t(`idle.${title}`, { object: `${one.object.kind} ${one.object.metadata.name}` }),
    places: placesOf([keyOf(one)], run),
  });
  const claimed = new Set(
    ownObjects('pods', run)
      .flatMap(({ object }) => object.spec.volumes ?? [])
      .map((volume) => volume.persistentVolumeClaim?.claimName),
  );
  return [
    ...['deployments', 'statefulsets', 'daemonsets']
      .flatMap((resource) => ownObjects(resource, run))
      .filter(
        ({ object: { spec, status } }) =>
          status?.observedGeneration && (spec.replicas ?? status.desiredNumberScheduled ?? 0) === 0,
      )
      .map((one) => finding(one, 'noPods')),
    ...ownObjects('persistentvolumeclaims', run)
      .filter(({ object }) => object.status?.phase === 'Pending' && !claimed.has(object.metadata.name))
      .map((one) => finding(one, 'unbound')),
  ];
}

const isStateful = (pod: ObjectRecord): boolean => controllerOf(pod)?.kind === 'StatefulSet';

/** A StatefulSet's pods that were evicted from a failed node. They get no replacement that could show a problem. */
function unreplacedFindings({ run, language }: Evidence): Finding[] {
  const { world } = store();
  const t = translate('stalls', language);
  return ownObjects('pods', run).flatMap((pod) => {
    const values = { pods: pod.object.metadata.name!, node: nodeNameOf(pod) };
    const [node, line] = [world.object(`nodes/${values.node}`), confirmOff(values.node, language)?.line];
    if (!isStateful(pod) || !isTerminating(pod) || !node || isReady(node)) return [];
    return {
      offers: line ? [{ kind: 'command', line, run: () => store().offerLine(line, true) }] : [],
      tone: 'bad',
      title: t('unconfirmed.title', values),
      text: `${t('unconfirmed.text', values)} ${t(line ? 'off' : 'on')}`,
      places: placesOf([keyOf(pod)], run),
    };
  });
}

/** Why the run couldn't tell. It's the headline unless another finding already shows a problem. */
function doubtFinding({ verdict }: Evidence, others: readonly Finding[], t: Texts): Finding | false {
  if (verdict?.result !== 'couldNotTell') return false;
  const say: Say = (key, values) => t(`result.${key}` as 'result.passed', { ...values });
  const [[title, ...reasons], advice] = doubtWords(verdict, say, `**${t('options')}**`);
  return { tone: others.some(isProblem) ? 'done' : 'wait', title: title!, text: [...reasons, advice].join(' ') };
}

/** How the pods that aren't a Job's are doing, and their users. */
function overallFinding(
  { run, facts: { users }, diagnosis, cluster }: Evidence,
  others: readonly Finding[],
  t: Texts,
): Finding | false {
  const { world } = store();
  const all = ownObjects('pods', run).filter(
    (pod) => (!isTerminating(pod) || isStateful(pod)) && !lineageOf(world, pod)[1]?.startsWith('jobs/'),
  );
  const pods = all.filter(({ object }) => object.status?.phase !== 'Succeeded');
  const counts = { count: pods.length, ready: pods.filter(isReady).length };
  const hasProblem = others.some(isProblem);
  // Just after a run has opened, the facts can still be those of the previous cluster.
  const isFailing = cluster.source.streams!.some(({ fails }) => fails);
  const text = users === 'none' ? undefined : t(isFailing ? 'overall.failing' : 'overall.served');
  if (!diagnosis) return { tone: hasProblem ? 'done' : 'wait', title: t('checking') };
  if (isFailing && !hasProblem) return { tone: 'bad', title: text! };
  if (pods.length === 0 && all.length > 0) return { tone: 'ok', title: t('overall.finished', { count: all.length }) };
  if (pods.length === 0) return others.length === 0 && { tone: 'done', title: t('overall.noPods') };
  const statuses = [...new Set(pods.flatMap((pod) => (isReady(pod) ? [] : `\`${pod.pod!.status}\``)))].join(', ');
  if (hasProblem || counts.ready < counts.count)
    return {
      tone: hasProblem ? 'done' : 'wait',
      title: t('overall.someReady', counts),
      text: compact(statuses !== '' && t('overall.statuses', { statuses }), text).join(' '),
    };
  const allReady = t(counts.count === 2 ? 'overall.bothReady' : 'overall.allReady', counts);
  const standIns = pods.filter(runsStandIn).length;
  const notes = compact(text, standIns > 0 && t('overall.standIns', { count: standIns })).join(' ') || undefined;
  const added = run.summary.added.length;
  if (added === 0) return { tone: 'ok', title: allReady, text: notes };
  return {
    tone: 'wait',
    title: t('overall.withAdded', { count: added }),
    text: compact(allReady, notes).join(' '),
  };
}

/** Everything that the verdict says about the open cluster, the worst first. Rejections lead the other failures. */
export function findingsOf(evidence: Evidence): Finding[] {
  const { run, facts, diagnosis, language, cluster } = evidence;
  const t = translate('ownYaml', language);
  if (run.isForDrill) return [{ tone: 'done', title: t('drillCopy.title'), text: t('drillCopy.text') }];
  const { problems = [], recovered = [] } = diagnosis ?? {};
  const mistakes = mistakesIn(cluster);
  const [jobs, orphans] = [jobFindings(store(), facts.nowUs, language), orphanFindings(evidence, t)];
  const isTold = ({ mistakes: behind, cause, keys }: KnownProblem): boolean =>
    behind.length > 0 ||
    cause === 'jobFailed' ||
    (isOneOf(cause, 'selector', 'noEndpoints') && orphans.some(({ explains }) => keys.includes(explains!)));
  const effects = problems.flatMap((one) => one.effects).filter((title) => !jobs.some((job) => job.title === title));
  const failing = mistakes.filter(({ symptom, rule }) => symptom ?? rule === 'unmounted').flatMap(objectsIn);
  const isNew = ({ places = [] }: Finding): boolean =>
    !places.some(({ object }) => failing.some((one) => isSameObject(one, object!)));
  const untraced = [...problems, ...recovered]
    .filter((one) => !isTold(one))
    .map((one) => problemFinding(one, evidence));
  const found: Finding[] = [
    ...mistakes.filter(({ symptom }) => symptom).map((one) => mistakeFinding(one, language)),
    ...unreplacedFindings(evidence),
    ...withDoubts([...untraced, ...jobs], evidence),
    ...orphans,
    ...effects.map((title): Finding => ({ tone: 'done', title: withWholeNames(title) })),
    ...idleFindings(evidence, t).filter(isNew),
    ...mistakes.filter(({ symptom }) => !symptom).map((one) => mistakeFinding(one, language)),
    ...cronJobFindings(store(), t),
  ];
  const { namespace } = store().world.filter;
  if (namespace !== '') found.push({ tone: 'wait', title: t('filtered', { namespace }) });
  const isUnderWay = facts.actions.some(({ atUs, result, wait }) => atUs >= run.startUs && !result && !wait?.obstacle);
  const applied = appliedFindings(run, facts.nowUs, isUnderWay || !found.some(({ tone }) => tone === 'bad'), t);
  const all = [...applied, ...compact(doubtFinding(evidence, found, t)), ...found];
  const overall = compact(overallFinding(evidence, all, t));
  return [
    ...terminalFindings(t),
    ...(overall[0]?.tone === 'ok' ? [...overall, ...all] : [...all, ...overall]).sort(bySeverity),
  ];
}
