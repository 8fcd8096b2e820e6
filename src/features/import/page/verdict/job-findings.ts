import { sayIn } from '../../../../app/guide/status/diagnosis/page-cluster.ts';
import { type Language, type Translate, translate } from '../../../../app/i18n/index.ts';
import { workloadCauses } from '../../../../diagnosis/causes.ts';
import { problemsOf, summaryOf } from '../../../../diagnosis/problems.ts';
import { type Moment, namesOf } from '../../../../diagnosis/signs/signs.ts';
import { hasEnded, jobSigns, latestJobs } from '../../../../diagnosis/signs/workloads.ts';
import { problemWords } from '../../../../diagnosis/words.ts';
import { kubectl } from '../../../../app/kit/gestures/actions.ts';
import { namespaceFlag, type Store } from '../../../../app/state/index.ts';
import { recordingOf } from '../../../../world/recording.ts';
import type { ObjectRecord } from '../../../../protocol/index.ts';
import { isTrue, objectsOf } from '../../../../read-cluster/objects.ts';
import { importedObjects } from './applied.ts';
import type { Finding } from './finding.ts';

function jobFinding(moment: Moment, job: ObjectRecord, language: Language): Finding {
  const t = translate('ownYaml', language);
  const { metadata, spec, status = {} } = job.object;
  const { name = '', namespace } = metadata;
  const [owner] = metadata.ownerReferences ?? [];
  const places = [{ object: { kind: owner?.kind ?? 'Job', name: owner?.name ?? name, namespace } }];
  if (!hasEnded(job))
    return { tone: 'done', title: t(spec.suspend ? 'job.suspended' : 'job.running', { name }), places };
  const signs = jobSigns(moment, job);
  const detail = signs.lastRun?.lastLogLine || signs.detail;
  if (!isTrue(job, 'Failed')) {
    const text = t('job.succeeded', { count: status.succeeded ?? 0 });
    return { tone: 'ok', title: t('job.complete', { name }), text, detail, places };
  }
  const { title, text } = problemWords(summaryOf(problemsOf(workloadCauses, [signs])[0]!), sayIn(language));
  return { tone: 'bad', title: title(), text, detail, places, explains: signs.key };
}

/** What became of each Job, even after its `ttlSecondsAfterFinished`. For a CronJob, it's the last that has ended. */
export function jobFindings({ world, marks }: Store, atUs: number, language: Language): Finding[] {
  const expired = importedObjects()
    .filter(({ kind, spec }) => kind === 'Job' && spec?.ttlSecondsAfterFinished !== undefined)
    .map(({ metadata }) =>
      recordingOf(world).versions<ObjectRecord>('objects', `jobs/${metadata.namespace}/${metadata.name}`, atUs),
    )
    .flatMap((versions) => versions.findLast(({ record }) => record && hasEnded(record))?.record ?? []);
  return latestJobs([...expired, ...objectsOf(world, 'jobs')]).map((job) =>
    jobFinding({ world, marks, atUs }, job, language),
  );
}

/** A schedule may not come round for days, so a CronJob without a Job can be run by hand. */
export const cronJobFindings = ({ world }: Store, t: Translate<'ownYaml'>): Finding[] =>
  objectsOf(world, 'cronjobs')
    .filter(({ object: { metadata, status } }) => !status?.lastScheduleTime && world.byOwner.count(metadata.uid!) === 0)
    .map(namesOf)
    .map(({ name, namespace }) => ({
      tone: 'done',
      title: t('job.waiting', { name }),
      actions: [
        {
          label: t('job.runNow'),
          run: () => kubectl(`kubectl create job ${name}-0 --from=cronjob/${name}${namespaceFlag(namespace)}`),
        },
      ],
    }));
