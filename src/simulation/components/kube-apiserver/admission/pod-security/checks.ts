import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import type { LevelVersion } from './policy.ts';
import type { Violation } from './words.ts';
import { apiFeaturesModule } from '../../lazy.ts';

/** The pod or pod template to check. */
export interface Subject {
  readonly spec: PodSpec;
  readonly annotations: Readonly<Record<string, string>>;
}

export interface Check {
  readonly id: string;
  /** The minor version that added this check to its level. */
  readonly since: number;
  /** The minor version from which the restricted level replaces this check with a stricter one. */
  readonly overriddenSince?: number;
  check(subject: Subject, minor: number): Violation | undefined;
}

/**
 * Returns all of a pod's violations of a level, in reporting order. Source: kubernetes v1.32
 * pod-security-admission/policy/registry.go.
 */
export function violationsOf({ level, minor }: LevelVersion, subject: Subject): Violation[] {
  if (level === 'privileged') return [];
  const { baselineChecks, restrictedChecks } = apiFeaturesModule.get();
  const strict = level === 'restricted';
  const baseline = baselineChecks.filter(
    ({ overriddenSince }) => !(strict && overriddenSince !== undefined && minor >= overriddenSince),
  );
  const checks = strict ? [...baseline, ...restrictedChecks.filter(({ since }) => minor >= since)] : baseline;
  return checks.flatMap(({ check }) => check(subject, minor) ?? []);
}

export const reasonsText = (violations: readonly Violation[]): string =>
  violations.map(({ reason }) => reason).join(', ');
export const detailsText = (violations: readonly Violation[]): string =>
  violations.map(({ reason, detail }) => (detail === '' ? reason : `${reason} (${detail})`)).join(', ');
