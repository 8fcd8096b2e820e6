import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { forbidden, invalid } from '../../../apimachinery/field.ts';
import type { FieldError, Path } from '../../../apimachinery/field.ts';
import { quote } from '../../../apimachinery/go-format.ts';
import { sortedKeys } from '../../values.ts';
import { allContainers } from './validate-os.ts';
import { descendingPath } from './validate-paths.ts';

type Annotations = Readonly<Record<string, string>> | undefined | null;

const mirror = 'kubernetes.io/config.mirror';
const deletionCost = 'controller.kubernetes.io/pod-deletion-cost';
const appArmor = 'container.apparmor.security.beta.kubernetes.io/';
const seccompOfPod = 'seccomp.security.alpha.kubernetes.io/pod';
const seccompOfContainer = 'container.seccomp.security.alpha.kubernetes.io/';

/**
 * Validates the pod annotations that Kubernetes itself interprets. Source: kubernetes v1.32 pkg/apis/core/validation,
 * ValidatePodSpecificAnnotations.
 */
export function validatePodAnnotations(annotations: Annotations, spec: PodSpec, at: Path): FieldError[] {
  if (annotations == null) return [];
  const errors: FieldError[] = [];
  if (annotations[mirror] !== undefined && !spec.nodeName)
    errors.push(invalid(at.key(mirror), annotations[mirror], 'must set spec.nodeName if mirror pod annotation is set'));
  const cost = annotations[deletionCost];
  if (cost !== undefined && !isInt32(cost)) errors.push(invalid(at.key(deletionCost), cost, 'must be a 32bit integer'));
  for (const key of sortedKeys(annotations)) {
    if (key === seccompOfPod || key.startsWith(seccompOfContainer))
      errors.push(...validateSeccomp(annotations[key] ?? '', at.child(key)));
  }
  for (const key of sortedKeys(annotations))
    if (key.startsWith(appArmor)) errors.push(...validateAppArmor(key, annotations[key] ?? '', spec, at.key(key)));
  return errors;
}

/**
 * Rejects a leading plus sign or zero, as in '+1' and '01'. Source: kubernetes v1.32 pkg/apis/core/helper,
 * GetDeletionCostFromPodAnnotations.
 */
function isInt32(text: string): boolean {
  return /^(0|-?[1-9]\d*)$/.test(text) && Number(text) >= -2_147_483_648 && Number(text) <= 2_147_483_647;
}

function validateSeccomp(profile: string, at: Path): FieldError[] {
  if (profile === 'runtime/default' || profile === 'docker/default' || profile === 'unconfined') return [];
  return profile.startsWith('localhost/')
    ? descendingPath(profile.slice('localhost/'.length), at)
    : [invalid(at, profile, 'must be a valid seccomp profile')];
}

function validateAppArmor(key: string, profile: string, spec: PodSpec, at: Path): FieldError[] {
  const name = key.slice(appArmor.length);
  const errors = allContainers(spec, at).some(([container]) => container.name === name)
    ? []
    : [invalid(at, name, 'container not found')];
  const isKnown =
    profile === '' || profile === 'runtime/default' || profile === 'unconfined' || profile.startsWith('localhost/');
  return isKnown ? errors : [...errors, invalid(at, profile, `invalid AppArmor profile name: ${quote(profile)}`)];
}

/**
 * Rejects changes to the AppArmor and mirror pod annotations. Source: kubernetes v1.32 pkg/apis/core/validation,
 * ValidatePodSpecificAnnotationUpdates.
 */
export function validateAnnotationUpdates(now: Annotations, before: Annotations, at: Path): FieldError[] {
  if (now === before) return [];
  const errors: FieldError[] = [];
  for (const key of sortedKeys(before)) {
    if (now?.[key] === before?.[key]) continue;
    if (key.startsWith(appArmor)) errors.push(forbidden(at.key(key), 'may not remove or update AppArmor annotations'));
    if (key === mirror) errors.push(forbidden(at.key(key), 'may not remove or update mirror pod annotation'));
  }
  for (const key of sortedKeys(now)) {
    if (before?.[key] !== undefined) continue;
    if (key.startsWith(appArmor)) errors.push(forbidden(at.key(key), 'may not add AppArmor annotations'));
    if (key === mirror) errors.push(forbidden(at.key(key), 'may not add mirror pod annotation'));
  }
  return errors;
}
