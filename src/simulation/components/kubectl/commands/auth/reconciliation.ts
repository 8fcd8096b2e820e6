import type { Subject } from 'kubernetes-types/rbac/v1.d.ts';
import { deepEqual } from '../../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../../apimachinery/meta.ts';
import { type Rule, uncovered } from '../../../../kinds/rbac/policy-comparator.ts';
import { goList } from '../../describe/go-values.ts';

/** A rule or a subject, and how Go prints it. */
export interface Listed {
  readonly text: string;
}

export interface Reconciliation {
  readonly operation: 'none' | 'create' | 'update' | 'recreate';
  /** The object to store. */
  readonly object: KubeObject;
  readonly missingRules: readonly Listed[];
  readonly extraRules: readonly Listed[];
  readonly missingSubjects: readonly Listed[];
  readonly extraSubjects: readonly Listed[];
  readonly removed: { readonly rules: boolean; readonly subjects: boolean };
}

/**
 * Computes the changes that make the existing object grant what the desired one does. Source: component-helpers
 * auth/rbac/reconciliation.
 */
export function reconciled(
  wanted: KubeObject,
  found: KubeObject | undefined,
  removeRules: boolean,
  removeSubjects: boolean,
): Reconciliation {
  const removed = { rules: removeRules, subjects: removeSubjects };
  const [rules, subjects] = [(wanted.rules ?? []) as Rule[], (wanted.subjects ?? []) as Subject[]];
  const whole = {
    missingRules: rules.map(listedRule),
    extraRules: [],
    missingSubjects: subjects.map(listedSubject),
    extraSubjects: [],
    removed,
  };
  if (found === undefined) return { operation: 'create', object: wanted, ...whole };
  if (wanted.roleRef && !sameRole(wanted, found)) return { operation: 'recreate', object: wanted, ...whole };
  return merged(wanted, found, removed);
}

const sameRole = ({ roleRef: a }: KubeObject, { roleRef: b }: KubeObject): boolean =>
  a.kind === b.kind && a.name === b.name;

function merged(wanted: KubeObject, found: KubeObject, removed: Reconciliation['removed']): Reconciliation {
  const [rules, oldRules] = [(wanted.rules ?? []) as Rule[], (found.rules ?? []) as Rule[]];
  const [subjects, oldSubjects] = [(wanted.subjects ?? []) as Subject[], (found.subjects ?? []) as Subject[]];
  const missingRules = uncovered(oldRules, rules);
  const extraRules = uncovered(rules, oldRules);
  const missingSubjects = subjects.filter((subject) => !oldSubjects.some((old) => sameSubject(subject, old)));
  const extraSubjects = oldSubjects.filter((old) => !subjects.some((subject) => sameSubject(subject, old)));
  const nextRules = removed.rules && extraRules.length > 0 ? rules : [...oldRules, ...missingRules];
  const nextSubjects = [
    ...(removed.subjects ? oldSubjects.filter((old) => !extraSubjects.includes(old)) : oldSubjects),
    ...missingSubjects,
  ];
  const metadata = { ...found.metadata, ...combined(wanted, found) };
  const object = { ...found, metadata, ...(wanted.roleRef ? { subjects: nextSubjects } : { rules: nextRules }) };
  return {
    operation:
      deepEqual(object, found) ||
      (!wanted.roleRef && deepEqual(nextRules, oldRules) && deepEqual(metadata, found.metadata))
        ? 'none'
        : 'update',
    object,
    missingRules: missingRules.map(listedRule),
    extraRules: extraRules.map(listedRule),
    missingSubjects: missingSubjects.map(listedSubject),
    extraSubjects: extraSubjects.map(listedSubject),
    removed,
  };
}

/** Merges the labels and annotations of both objects. */
function combined(wanted: KubeObject, found: KubeObject): object {
  const both = (key: 'labels' | 'annotations'): object => {
    const all = { ...found.metadata[key], ...wanted.metadata[key] };
    return Object.keys(all).length === 0 ? {} : { [key]: all };
  };
  return { ...both('labels'), ...both('annotations') };
}

const sameSubject = (a: Subject, b: Subject): boolean =>
  a.kind === b.kind && a.name === b.name && (a.namespace ?? '') === (b.namespace ?? '');

const listedRule = ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: Rule): Listed => ({
  text: `{Verbs:${goList(verbs)} APIGroups:${goList(apiGroups)} Resources:${goList(resources)} ResourceNames:${goList(resourceNames)} NonResourceURLs:${goList(nonResourceURLs)}}`,
});

const listedSubject = ({ kind, apiGroup = '', name, namespace = '' }: Subject): Listed => ({
  text: `{Kind:${kind} APIGroup:${apiGroup} Name:${name} Namespace:${namespace}}`,
});
