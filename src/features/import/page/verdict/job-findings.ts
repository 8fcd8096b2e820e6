import { compact } from '../../../../app/guide/document/model.ts';
import { type Language, type Translate, translate } from '../../../../app/i18n/index.ts';
import { statusesOf } from '../../../../read-cluster/containers.ts';
import { kubectl } from '../../../../app/kit/gestures/actions.ts';
import { namespaceFlag, type Store, type World } from '../../../../app/state/index.ts';
import { recordingOf } from '../../../../world/recording.ts';
import type { ContainerReading, ObjectRecord } from '../../../../protocol/index.ts';
import { conditionOf, isTerminating, keyOf, objectsOf } from '../../../../read-cluster/objects.ts';
import { ownerKeyOf } from '../../../../read-cluster/owners.ts';
import { importedObjects } from './applied.ts';
import type { Finding } from './finding.ts';

interface State {
  readonly terminated?: { readonly exitCode: number; readonly reason?: string; readonly message?: string };
}
type ContainerStatus = { readonly name: string; readonly state?: State; readonly lastState?: State };

/** How a Job's container last ended, with or without an error. The Job controller may have deleted its pod since. */
function lastExitOf(world: World, job: string, hasFailed: boolean, atUs: number) {
  const recording = recordingOf(world);
  for (const { key, versions } of recording.lives(job, atUs).toReversed())
    for (const { record } of versions.toReversed())
      for (const { name, state, lastState } of (record ? statusesOf(record) : []).toReversed() as ContainerStatus[]) {
        const exit = state?.terminated ?? lastState?.terminated;
        if (!exit || (exit.exitCode !== 0) !== hasFailed || isTerminating(record!)) continue;
        const ended = recording
          .versions<ContainerReading>('readings', `${key}/${name}`, atUs)
          .findLast((one) => one.record?.exit?.code === exit.exitCode);
        return {
          name,
          code: exit.exitCode,
          reason: exit.reason ?? '',
          message: exit.message ?? ended?.record?.lastLogLine,
        };
      }
  return undefined;
}

const isOver = (job: ObjectRecord, type: 'Complete' | 'Failed'): boolean => conditionOf(job, type)?.status === 'True';

function jobFinding(world: World, job: ObjectRecord, atUs: number, t: Translate<'ownYaml'>): Finding {
  const { metadata, spec, status = {} } = job.object;
  const { name = '', namespace } = metadata;
  const [owner] = metadata.ownerReferences ?? [];
  const places = [{ object: { kind: owner?.kind ?? 'Job', name: owner?.name ?? name, namespace } }];
  const hasFailed = isOver(job, 'Failed');
  if (!hasFailed && !isOver(job, 'Complete'))
    return { tone: 'done', title: t(spec.suspend ? 'job.suspended' : 'job.running', { name }), places };
  const exit = lastExitOf(world, keyOf(job), hasFailed, atUs);
  const detail = exit?.message;
  if (!hasFailed)
    return {
      tone: 'ok',
      title: t('job.complete', { name }),
      text: t('job.succeeded', { count: status.succeeded ?? 0 }),
      detail,
      places,
    };
  const { reason, message } = conditionOf(job, 'Failed')!;
  const limits = { limit: spec.backoffLimit, seconds: spec.activeDeadlineSeconds };
  const text = compact(
    reason === 'BackoffLimitExceeded' || reason === 'DeadlineExceeded' ? t(`job.${reason}`, limits) : message,
    exit &&
      t(exit.reason === 'StartError' ? 'job.cannotStart' : 'job.exited', {
        name: exit.name,
        code: exit.code,
        reason: exit.reason,
      }),
  ).join(' ');
  const explains = { key: ownerKeyOf(job) ?? keyOf(job), causes: /^(failed|crash|cannotStart|oomKilled)/ };
  return { tone: 'bad', title: t('job.failed', { name }), text, detail, places, explains };
}

/** What became of each Job, even after its `ttlSecondsAfterFinished`. For a CronJob, it's the last that has ended. */
export function jobFindings({ world }: Store, atUs: number, language: Language): Finding[] {
  const hasEnded = (job: ObjectRecord): boolean => isOver(job, 'Complete') || isOver(job, 'Failed');
  const expired = importedObjects()
    .filter(({ kind, spec }) => kind === 'Job' && spec?.ttlSecondsAfterFinished !== undefined)
    .map(({ metadata }) =>
      recordingOf(world).versions<ObjectRecord>('objects', `jobs/${metadata.namespace}/${metadata.name}`, atUs),
    )
    .flatMap((versions) => versions.findLast(({ record }) => record && hasEnded(record))?.record ?? []);
  const live = objectsOf(world, 'jobs').sort(
    (a, b) => Number(hasEnded(a)) - Number(hasEnded(b)) || keyOf(a).localeCompare(keyOf(b)),
  );
  const latest = new Map([...expired, ...live].map((job) => [ownerKeyOf(job) ?? keyOf(job), job]));
  return [...latest.values()].map((job) => jobFinding(world, job, atUs, translate('ownYaml', language)));
}

/** A schedule may not come round for days, so a CronJob without a Job can be run by hand. */
export const cronJobFindings = ({ world }: Store, t: Translate<'ownYaml'>): Finding[] =>
  objectsOf(world, 'cronjobs')
    .filter(({ object: { metadata, status } }) => !status?.lastScheduleTime && world.byOwner.count(metadata.uid!) === 0)
    .map(
      ({
        object: {
          metadata: { name = '', namespace = '' },
        },
      }) => ({
        tone: 'done',
        title: t('job.waiting', { name }),
        actions: [
          {
            label: t('job.runNow'),
            run: () => kubectl(`kubectl create job ${name}-0 --from=cronjob/${name}${namespaceFlag(namespace)}`),
          },
        ],
      }),
    );
