import type { ResourceQuota } from 'kubernetes-types/core/v1.d.ts';
import type { KubeObject, Typed } from '../../../apimachinery/meta.ts';
import { compareQuantities } from '../../../apimachinery/quantity.ts';
import { forbidden, type Status } from '../../../apimachinery/status.ts';
import type { ResourceList } from '../../../kinds/core/pod/amounts.ts';
import {
  addLists,
  exceeding,
  growth,
  inAllScopes,
  listText,
  mask,
  namesOf,
  withoutZeros,
} from '../../../kinds/quota/amounts.ts';
import type { Evaluator } from '../../../kinds/quota/evaluator.ts';
import { type AdmissionRequest, nameForRefusal } from './plugin.ts';

export type QuotaObject = Typed<ResourceQuota>;

/** A request to charge against quotas. */
export interface Charge {
  readonly request: AdmissionRequest;
  readonly evaluator: Evaluator;
  readonly nowUs: number;
}

/**
 * Returns the quotas with the request charged to those that match it, or the same list if nothing changes. Returns a
 * rejection if a quota would be exceeded or its usage isn't known yet. Source: kubernetes v1.32 staging apiserver
 * pkg/admission/plugin/resourcequota/controller.go, CheckRequest.
 */
export function charge(
  quotas: readonly QuotaObject[],
  { request, evaluator, nowUs }: Charge,
): readonly QuotaObject[] | Status {
  const refuse = (why: string): Status => forbidden(request.group, request.resource, nameForRefusal(request), why);
  const object = request.object!;
  const concerned = quotas.filter((quota) => concerns(quota, evaluator, object));
  if (concerned.length === 0) return quotas;
  for (const quota of concerned) {
    const problem = unready(quota, evaluator, object);
    if (problem !== undefined) return refuse(problem);
  }
  const usage = evaluator.usage(object, nowUs);
  const negative = namesOf(usage).filter((name) => compareQuantities(usage[name], '0') < 0);
  if (negative.length > 0) return refuse(`quota usage is negative for resource(s): ${negative.join(',')}`);
  const out = [...quotas];
  for (const quota of concerned) {
    const charged = withCharge(quota, deltaFor(quota, request, evaluator, usage, nowUs));
    if (typeof charged === 'string') return refuse(charged);
    out[quotas.indexOf(quota)] = charged;
  }
  return out.every((quota, index) => quota === quotas[index]) ? quotas : out;
}

const hardOf = (quota: QuotaObject): ResourceList => (quota.status?.hard ?? {}) as ResourceList;
const usedOf = (quota: QuotaObject): ResourceList => (quota.status?.used ?? {}) as ResourceList;

function concerns(quota: QuotaObject, evaluator: Evaluator, object: KubeObject): boolean {
  return evaluator.matchingResources(namesOf(hardOf(quota))).length > 0 && inAllScopes(evaluator, quota.spec, object);
}

/** Returns an error if the object lacks a value that the quota requires, or the quota's usage isn't calculated yet. */
function unready(quota: QuotaObject, evaluator: Evaluator, object: KubeObject): string | undefined {
  const { name } = quota.metadata;
  const restricted = evaluator.matchingResources(namesOf(hardOf(quota)));
  const missing = evaluator.constraints?.(restricted, object);
  if (missing !== undefined) return `failed quota: ${name}: ${missing}`;
  const unknown = restricted.some((one) => usedOf(quota)[one] === undefined);
  return unknown ? `status unknown for quota: ${name}, resources: ${restricted.join(',')}` : undefined;
}

/** An update is charged only for the increase, unless the quota didn't match the old object. */
function deltaFor(
  quota: QuotaObject,
  { operation, old }: AdmissionRequest,
  evaluator: Evaluator,
  usage: ResourceList,
  nowUs: number,
): ResourceList {
  if (operation !== 'UPDATE' || old === undefined || !concerns(quota, evaluator, old)) return withoutZeros(usage);
  return withoutZeros(growth(usage, evaluator.usage(old, nowUs)));
}

/** Returns the quota with the charge added to its status, or an error message if it would be exceeded. */
function withCharge(quota: QuotaObject, delta: ResourceList): QuotaObject | string {
  const hard = hardOf(quota);
  const requested = mask(delta, namesOf(hard));
  if (Object.keys(requested).length === 0) return quota;
  const used = addLists(usedOf(quota), requested);
  const over = exceeding(mask(used, namesOf(requested)), hard);
  if (over.length === 0) return { ...quota, status: { ...quota.status, used } };
  return `exceeded quota: ${quota.metadata.name}, requested: ${listText(mask(requested, over))}, used: ${listText(mask(usedOf(quota), over))}, limited: ${listText(mask(hard, over))}`;
}
