import type { Job, JobSpec } from 'kubernetes-types/batch/v1.d.ts';
import type { Affinity } from 'kubernetes-types/core/v1.d.ts';
import { deepEqual } from '../../apimachinery/equality.ts';
import { goText, invalid, path, required } from '../../apimachinery/field.ts';
import type { FieldError } from '../../apimachinery/field.ts';
import { goValue } from '../../apimachinery/go-format.ts';
import { validateLabelSelector } from '../../apimachinery/label-selector-validation.ts';
import { selectorFromLabelSelector } from '../../apimachinery/labels.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { immutableError, isDNS1123Label } from '../../apimachinery/validation.ts';
import type { Release } from '../../versions/index.ts';
import { mismatchErrors } from '../apps/template-selector.ts';
import { goPodTemplate } from '../core/pod/go-template.ts';
import { withField } from '../fill.ts';
import { goLabelSelector, selectorIsUnreadable } from '../label-validation.ts';
import { validateJobSpec } from './job-spec-validation.ts';

const at = path('spec');

/** Source: kubernetes v1.32 pkg/apis/batch/validation, ValidateJob. */
export function validateJob(job: Typed<Job>, release?: Release): FieldError[] {
  if (!job.spec) return [required(at.child('template'), '')];
  const { completions, completionMode } = job.spec;
  const errors = [...validateGeneratedSelector(job, job.spec), ...validateWithSelector(job.spec, release)];
  const longest = `${job.metadata.name}-${(completions ?? 0) - 1}`;
  if (completionMode === 'Indexed' && (completions ?? 0) > 0 && isDNS1123Label(longest).length > 0) {
    errors.push(
      invalid(
        path('metadata', 'name'),
        job.metadata.name,
        `will not able to create pod with invalid DNS label: ${longest}`,
      ),
    );
  }
  return errors;
}

/** Source: kubernetes v1.32 pkg/apis/batch/validation, ValidateJobSpec. */
function validateWithSelector(spec: JobSpec, release?: Release): FieldError[] {
  const place = at.child('selector');
  const errors = validateJobSpec(spec, at, release);
  errors.push(...(spec.selector ? validateLabelSelector(spec.selector, place) : [required(place, '')]));
  return selectorIsUnreadable(spec.selector)
    ? errors
    : [...errors, ...mismatchErrors(spec.template ?? {}, spec.selector, at.child('template'))];
}

/**
 * Checks that a Job's generated selector matches its generated pod labels. Source: kubernetes v1.32
 * pkg/apis/batch/validation, validateGeneratedSelector.
 */
function validateGeneratedSelector({ metadata }: Typed<Job>, spec: JobSpec): FieldError[] {
  if (spec.manualSelector === true || !spec.selector) return [];
  const { uid = '', name = '' } = metadata;
  const errors = uid === '' ? [required(path('metadata', 'uid'), '')] : [];
  const expected = [
    ['controller-uid', uid],
    ['job-name', name],
    ['batch.kubernetes.io/controller-uid', uid],
    ['batch.kubernetes.io/job-name', name],
  ] as const;
  for (const [key, value] of expected) errors.push(...validateHasLabel(spec.template?.metadata?.labels, key, value));
  if (
    !selectorIsUnreadable(spec.selector) &&
    !selectorFromLabelSelector(spec.selector).matches(Object.fromEntries(expected))
  ) {
    errors.push(invalid(at.child('selector'), goLabelSelector(spec.selector), '`selector` not auto-generated'));
  }
  return errors;
}

function validateHasLabel(
  labels: Readonly<Record<string, string>> | undefined,
  key: string,
  value: string,
): FieldError[] {
  const place = at.child('template', 'metadata', 'labels').key(key);
  if (labels?.[key] === undefined) return [required(place, `must be '${value}'`)];
  return labels[key] === value ? [] : [invalid(place, goText(goValue(labels)), `must be '${value}'`)];
}

/**
 * A Job's parallelism, suspend flag and limits are mutable. Source: kubernetes v1.32 pkg/apis/batch/validation,
 * ValidateJobSpecUpdate.
 */
export function validateJobUpdate(job: Typed<Job>, old: Typed<Job>, release?: Release): FieldError[] {
  const [spec, before] = [job.spec, old.spec];
  if (spec === before || !spec || !before) return [];
  const errors = [...validateWithSelector(spec, release), ...validateCompletions(spec, before)];
  if (!deepEqual(spec.selector, before.selector))
    errors.push(invalid(at.child('selector'), goLabelSelector(spec.selector), immutableError));
  if (!deepEqual(spec.template, withAllowedChanges(old, spec.template, release))) {
    errors.push(invalid(at.child('template'), goPodTemplate(spec.template), immutableError));
  }
  for (const field of [
    'completionMode',
    'podFailurePolicy',
    'backoffLimitPerIndex',
    'managedBy',
    'successPolicy',
  ] as const) {
    if (!deepEqual(spec[field], before[field])) errors.push(invalid(at.child(field), spec[field], immutableError));
  }
  return errors;
}

/**
 * An Indexed Job's completions can change, but only together with its parallelism. Source: kubernetes v1.32
 * pkg/apis/batch/validation, validateCompletions.
 */
function validateCompletions(spec: JobSpec, before: JobSpec): FieldError[] {
  const place = at.child('completions');
  if ((spec.completions ?? undefined) === (before.completions ?? undefined)) return [];
  if (spec.completionMode !== 'Indexed') return [invalid(place, spec.completions, immutableError)];
  if (spec.completions == null || spec.completions === spec.parallelism) return [];
  return [invalid(place, spec.completions, 'can only be modified in tandem with spec.parallelism')];
}

type Template = JobSpec['template'];

/**
 * The old template with those of `template`'s changes that a suspended Job allows. From v1.36 on, that includes
 * resources, and a Job that has run before if it has no active pods. Source: kubernetes v1.36
 * pkg/registry/batch/job/strategy.go, validationOptionsForJob.
 */
function withAllowedChanges({ spec, status }: Typed<Job>, template: Template, release?: Release): Template | undefined {
  if (spec?.suspend !== true) return spec?.template;
  const hasStopped = status?.conditions?.some((one) => one.type === 'Suspended' && one.status === 'True');
  const isIdle = (!status?.startTime || hasStopped) && !status?.active;
  const mayBeDirected = release?.has('MutableSchedulingDirectivesForSuspendedJobs') ? isIdle : !status?.startTime;
  const directed = mayBeDirected ? redirected(spec.template, template) : spec.template;
  return isIdle && release?.has('MutablePodResourcesForSuspendedJobs') ? resized(directed, template) : directed;
}

function resized(before: Template | undefined, template: Template | undefined): Template | undefined {
  if (!before?.spec || !template?.spec) return before;
  let pods = before.spec;
  for (const field of ['containers', 'initContainers'] as const) {
    const wanted = template.spec[field];
    const containers = pods[field]?.map((one, index) => withField(one, 'resources', wanted?.[index]?.resources));
    pods = withField(pods, field, containers as never);
  }
  return { ...before, spec: pods };
}

// The pod template's scheduling directives are mutable until a suspended Job first starts.
function redirected(before: Template | undefined, template: Template | undefined): Template | undefined {
  if (!before?.spec || !template?.spec) return before;
  let pods = withField(before.spec, 'affinity', redirectedAffinity(before.spec.affinity, template.spec.affinity));
  for (const field of ['nodeSelector', 'tolerations', 'schedulingGates'] as const)
    pods = withField(pods, field, template.spec[field] as never);
  const metadata = withField(
    withField(before.metadata ?? {}, 'labels', template.metadata?.labels),
    'annotations',
    template.metadata?.annotations,
  );
  return { ...before, spec: pods, metadata };
}

function redirectedAffinity(before: Affinity | undefined, affinity: Affinity | undefined): Affinity | undefined {
  if (affinity == null)
    return before?.podAffinity == null && before?.podAntiAffinity == null
      ? undefined
      : withField(before, 'nodeAffinity', undefined as never);
  return withField(before ?? {}, 'nodeAffinity', affinity.nodeAffinity);
}
