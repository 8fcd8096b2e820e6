import type { DaemonSet, DaemonSetSpec } from 'kubernetes-types/apps/v1.d.ts';
import { deepEqual } from '../../apimachinery/equality.ts';
import {
  forbidden,
  goText,
  invalid,
  notSupported,
  path,
  required,
  type FieldError,
  type Path,
} from '../../apimachinery/field.ts';
import { goIntOrString, goPointer, quote } from '../../apimachinery/go-format.ts';
import { validateLabelSelector } from '../../apimachinery/label-selector-validation.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import type { Release } from '../../versions/index.ts';
import { goLabelSelector, isEmptySelector, selectorIsUnreadable } from '../label-validation.ts';
import { podTemplateErrors } from '../pod-template-validation.ts';
import { nonNegative } from '../values.ts';
import { above100Errors, intOrPercentErrors, plainNumber } from './deployment/validation.ts';
import { mismatchErrors, restartsAlways } from './template-selector.ts';

const at = path('spec');

/**
 * A missing selector matches nothing, so it's reported as a mismatch with the template. Source: kubernetes v1.32
 * pkg/apis/apps/validation, ValidateDaemonSetSpec.
 */
export function validateDaemonSet(set: Typed<DaemonSet>, release?: Release): FieldError[] {
  const spec = set.spec ?? ({} as DaemonSetSpec);
  const template = spec.template ?? {};
  const [place, pods] = [at.child('selector'), at.child('template', 'spec')];
  const errors = validateLabelSelector(spec.selector, place);
  if (!selectorIsUnreadable(spec.selector))
    errors.push(...mismatchErrors(template, spec.selector, at.child('template')));
  if (spec.selector && isEmptySelector(spec.selector))
    errors.push(invalid(place, goLabelSelector(spec.selector), 'empty selector is invalid for daemonset'));
  errors.push(
    ...podTemplateErrors(template, at.child('template'), release),
    ...restartsAlways(template.spec?.restartPolicy, at.child('template')),
  );
  if (template.spec?.activeDeadlineSeconds != null)
    errors.push(forbidden(pods.child('activeDeadlineSeconds'), 'activeDeadlineSeconds in DaemonSet is not Supported'));
  errors.push(
    ...nonNegative(spec.minReadySeconds, at.child('minReadySeconds')),
    ...validateStrategy(spec, at.child('updateStrategy')),
  );
  return [...errors, ...nonNegative(spec.revisionHistoryLimit, at.child('revisionHistoryLimit'))];
}

function validateStrategy(spec: DaemonSetSpec, place: Path): FieldError[] {
  const { type, rollingUpdate } = spec.updateStrategy ?? {};
  if (type === 'OnDelete') return [];
  if (type !== 'RollingUpdate') {
    const shown = `apps.DaemonSetUpdateStrategy{Type:${quote(type ?? '')}, RollingUpdate:${goPointer('apps.RollingUpdateDaemonSet', rollingUpdate)}}`;
    return [
      notSupported(place, goText(shown, ['DaemonSetUpdateStrategy', spec.updateStrategy]), [
        'RollingUpdate',
        'OnDelete',
      ]),
    ];
  }
  if (!rollingUpdate) return [required(place.child('rollingUpdate'), '')];
  const [unavailable, surge] = [
    place.child('rollingUpdate', 'maxUnavailable'),
    place.child('rollingUpdate', 'maxSurge'),
  ];
  const errors = [
    ...intOrPercentErrors(rollingUpdate.maxUnavailable, unavailable),
    ...intOrPercentErrors(rollingUpdate.maxSurge, surge),
    ...above100Errors(rollingUpdate.maxUnavailable, unavailable),
    ...above100Errors(rollingUpdate.maxSurge, surge),
  ];
  const [hasUnavailable, hasSurge] = [
    plainNumber(rollingUpdate.maxUnavailable) !== 0,
    plainNumber(rollingUpdate.maxSurge) !== 0,
  ];
  if (hasUnavailable && hasSurge)
    errors.push(
      invalid(surge, goIntOrString(rollingUpdate.maxSurge), 'may not be set when maxUnavailable is non-zero'),
    );
  if (!hasUnavailable && !hasSurge) errors.push(required(unavailable, 'cannot be 0 when maxSurge is 0'));
  return errors;
}

export function validateDaemonSetUpdate(set: Typed<DaemonSet>, old: Typed<DaemonSet>, release?: Release): FieldError[] {
  const errors = set.spec === old.spec ? [] : validateDaemonSet(set, release);
  if (!deepEqual(set.spec?.selector, old.spec?.selector))
    errors.push(invalid(at.child('selector'), goLabelSelector(set.spec?.selector), 'field is immutable'));
  return errors;
}
