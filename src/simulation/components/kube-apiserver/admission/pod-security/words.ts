import type { Container, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { compareStrings } from '../../../../apimachinery/equality.ts';
import { quote } from '../../../../apimachinery/go-format.ts';

/** A failed check, with a short reason and the details. */
export interface Violation {
  readonly reason: string;
  readonly detail: string;
}

export const plural = (one: string, many: string, count: number): string => (count === 1 ? one : many);
export const quoted = (words: readonly string[]): string => words.map(quote).join(', ');
export const sorted = (words: Iterable<string>): string[] => [...new Set(words)].sort(compareStrings);
/** `container "a"`, `containers "a", "b"` */
export const containersText = (names: readonly string[]): string =>
  `${plural('container', 'containers', names.length)} ${quoted(names)}`;

/** All containers, the init containers first. Source: kubernetes v1.32 pod-security-admission/policy/visitor.go. */
export function containersOf(spec: PodSpec): readonly Container[] {
  return [
    ...(spec.initContainers ?? []),
    ...(spec.containers ?? []),
    ...((spec.ephemeralContainers ?? []) as Container[]),
  ];
}

/** The names of the containers that fail a test. */
export const failing = (spec: PodSpec, fails: (container: Container) => boolean): string[] =>
  containersOf(spec)
    .filter(fails)
    .map(({ name }) => name);

/** Formats `pod and containers "a", "b"`. Returns '' if neither the pod nor any container is included. */
export function settersText(pod: boolean, names: readonly string[]): string {
  return [...(pod ? ['pod'] : []), ...(names.length > 0 ? [containersText(names)] : [])].join(' and ');
}
