import type { CronJob, CronJobSpec, JobSpec } from 'kubernetes-types/batch/v1.d.ts';
import { invalid, notSupported, path, required, type FieldError, type Path } from '../../apimachinery/field.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import type { Release } from '../../versions/index.ts';
import { goLabelSelector } from '../label-validation.ts';
import { nonNegative, requiredOneOf } from '../values.ts';
import { validateJobSpec } from './job-spec-validation.ts';
import { scheduleProblem } from './schedule.ts';
import { isTimeZone } from './time-zones.ts';

// Leaves 11 characters for the scheduled-time suffix in the names of its Jobs.
const maxNameLength = 52;

const at = path('spec');

export function validateCronJobName(name: string): FieldError[] {
  return name.length > maxNameLength
    ? [invalid(path('metadata', 'name'), name, `must be no more than ${maxNameLength} characters`)]
    : [];
}

/** Source: kubernetes v1.32 pkg/apis/batch/validation, validateCronJobSpec. */
export function validateCronJob(job: Typed<CronJob>, old: CronJobSpec | undefined, release?: Release): FieldError[] {
  const { spec } = job;
  if (!spec) return [required(at.child('schedule'), '')];
  const errors = validateSchedule(spec, old);
  errors.push(...nonNegative(spec.startingDeadlineSeconds, at.child('startingDeadlineSeconds')));
  if (spec.timeZone != null && spec.timeZone !== old?.timeZone) errors.push(...validateTimeZone(spec.timeZone));
  errors.push(
    ...requiredOneOf(spec.concurrencyPolicy, ['Allow', 'Forbid', 'Replace'], at.child('concurrencyPolicy')),
    ...validateTemplate(spec, at.child('jobTemplate', 'spec'), release),
  );
  for (const field of ['successfulJobsHistoryLimit', 'failedJobsHistoryLimit'] as const)
    errors.push(...nonNegative(spec[field], at.child(field)));
  return errors;
}

/** Source: kubernetes v1.32 pkg/apis/batch/validation, ValidateJobTemplateSpec. */
function validateTemplate(spec: CronJobSpec, place: Path, release?: Release): FieldError[] {
  const job = spec.jobTemplate?.spec ?? ({} as JobSpec);
  const errors = validateJobSpec(job, place, release);
  if (job.selector)
    errors.push(invalid(place.child('selector'), goLabelSelector(job.selector), '`selector` will be auto-generated'));
  if (job.manualSelector === true) errors.push(notSupported(place.child('manualSelector'), true, ['nil', 'false']));
  return errors;
}

function validateSchedule(spec: CronJobSpec, old: CronJobSpec | undefined): FieldError[] {
  const place = at.child('schedule');
  if (!spec.schedule) return [required(place, '')];
  const problem = scheduleProblem(spec.schedule);
  const errors = problem === undefined ? [] : [invalid(place, spec.schedule, problem)];
  if (!spec.schedule.includes('TZ')) return errors;
  if (!old?.schedule.includes('TZ'))
    return [
      ...errors,
      invalid(place, spec.schedule, 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead'),
    ];
  return spec.timeZone == null
    ? errors
    : [...errors, invalid(place, spec.schedule, 'cannot use both timeZone field and TZ or CRON_TZ in schedule')];
}

function validateTimeZone(zone: string): FieldError[] {
  const place = at.child('timeZone');
  if (zone === '') return [invalid(place, zone, 'timeZone must be nil or non-empty string')];
  const unknown = invalid(place, zone, `unknown time zone ${zone}`);
  if (
    zone
      .split('/')
      .some((part) => part === '.' || part === '..' || part.startsWith('-') || !/^[A-Za-z._0-9+-]{1,14}$/.test(part))
  )
    return [unknown];
  const local =
    zone.toLowerCase() === 'local'
      ? [invalid(place, zone, 'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones')]
      : [];
  // Go accepts exactly 'Local' as the name of the machine's time zone.
  return zone === 'Local' || isTimeZone(zone) ? local : [...local, unknown];
}
