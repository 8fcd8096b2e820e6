import { canonicalJson } from '../../../apimachinery/equality.ts';
import { applyConflict } from '../../../apimachinery/managed-fields/conflict.ts';
import { type Managed, type Manager, nobody } from '../../../apimachinery/managed-fields/managers.ts';
import { type Applied, apply, type Conflict, isConflicts } from '../../../apimachinery/managed-fields/apply.ts';
import { type Rules, update } from '../../../apimachinery/managed-fields/updater.ts';
import { errorText, schemaErrors } from '../../../apimachinery/managed-fields/validate.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { badRequest, failure, type Status } from '../../../apimachinery/status.ts';
import type { Clock } from '../clock.ts';
import type { Scope } from '../scope.ts';
import { LAST_APPLIED, theirsByLastApplied, withLastApplied } from './last-applied.ts';
import { Ledger, ledgerOf, notBorn } from './ledger.ts';
import { rulesFor } from './rules.ts';

/** The result of an Apply: the merged object, not yet decoded, and its field managers. */
interface ApplyResult {
  readonly object: KubeObject;
  readonly ledger: Ledger;
}

/** The field manager whose last-applied annotation the server reads and keeps up to date. */
const KUBECTL = 'kubectl';

/**
 * Applies a configuration to the live object, if there is one. Source: kubernetes v1.32
 * apimachinery/pkg/util/managedfields/internal/structuredmerge.go, Apply, and the managers around it.
 */
export function applyPatch(
  scope: Scope,
  clock: Clock,
  current: KubeObject | undefined,
  config: KubeObject,
): ApplyResult | Status {
  const rules = rulesFor(scope.resource, scope.subresource);
  const refusal = refuse(scope, rules, config);
  if (refusal !== undefined) return refusal;
  const before = current && ledgerOf(current);
  const live = inVersionOf(config, current) ?? notBorn;
  const managed = tracked(scope, rules, live, before?.managed ?? nobody, clock.now());
  const outcome = upgrade(scope, rules, live, config, managed, clock.now());
  if (isConflicts(outcome)) return applyConflict(outcome);
  const object = keepAnnotation(scope, outcome.object as KubeObject, config);
  return { object: object === live && current !== undefined ? current : object, ledger: Ledger.of(outcome.managed) };
}

/** A custom resource's versions differ only in apiVersion. */
function inVersionOf({ apiVersion }: KubeObject, object: KubeObject | undefined): KubeObject | undefined {
  return object === undefined || object.apiVersion === apiVersion ? object : { ...object, apiVersion };
}

function refuse(scope: Scope, { type }: Rules, config: KubeObject): Status | undefined {
  const { kind, apiVersion } = scope.resource;
  if (config.apiVersion !== apiVersion || config.kind !== kind.kind)
    return badRequest(`invalid object type: ${gvkText(config)}`);
  if (config.metadata?.managedFields != null) return badRequest('metadata.managedFields must be nil');
  const errors = schemaErrors(type, config);
  if (errors.length === 0) return undefined;
  const { namespace = '', name = '' } = config.metadata;
  return failure(
    500,
    '',
    `failed to create typed patch object (${namespace}/${name}; ${gvkText(config)}): ${errorText(errors)}`,
  );
}

/** Formats a GroupVersionKind as Go prints it. */
function gvkText({ apiVersion = '', kind = '' }: KubeObject): string {
  const version = String(apiVersion);
  return `${version.includes('/') ? version : `/${version}`}, Kind=${kind}`;
}

/** Attributes all fields of an object that has no managers to a single update. Source: skipnonapplied.go, Apply. */
function tracked(scope: Scope, rules: Rules, live: KubeObject, managed: Managed, now: string): Managed {
  if (managed.size > 0 || live === notBorn) return managed;
  const who: Manager = {
    manager: 'before-first-apply',
    operation: 'Update',
    apiVersion: scope.apiVersion,
    subresource: scope.subresource,
  };
  return update(rules, {}, live, managed, who, now);
}

/** Lets kubectl take over the fields that its client-side apply owned. Source: lastappliedmanager.go, Apply. */
function upgrade(
  scope: Scope,
  rules: Rules,
  live: KubeObject,
  config: KubeObject,
  managed: Managed,
  now: string,
): Applied | readonly Conflict[] {
  const { fieldManager = '', force = false } = scope.query;
  const who: Manager = {
    manager: fieldManager,
    operation: 'Apply',
    apiVersion: scope.apiVersion,
    subresource: scope.subresource,
  };
  const outcome = apply(rules, live, config, managed, who, now, force);
  if (!isConflicts(outcome) || fieldManager !== KUBECTL) return outcome;
  const allowed = theirsByLastApplied(rules.type, live, scope.resource.apiVersion);
  if (allowed === undefined) return outcome;
  const serious = outcome.filter(({ path }) => !allowed.has(path));
  return serious.length > 0 ? serious : apply(rules, live, config, managed, who, now, true);
}

/** Source: lastappliedupdater.go, Apply. */
function keepAnnotation(scope: Scope, object: KubeObject, config: KubeObject): KubeObject {
  const old = object.metadata?.annotations?.[LAST_APPLIED];
  return scope.query.fieldManager !== KUBECTL || !old ? object : withLastApplied(object, canonicalJson(config));
}
