import type { LimitRangeItem } from 'kubernetes-types/core/v1.d.ts';
import { sortedEntries } from '../../../apimachinery/equality.ts';
import { canonicalQuantity, compareQuantities, milliValue } from '../../../apimachinery/quantity.ts';

type Amounts = Readonly<Record<string, string>> | undefined;

/**
 * Returns the violations of a LimitRange item by these requests and limits. Source: kubernetes v1.32
 * plugin/pkg/admission/limitranger/admission.go, PodValidateLimitFunc.
 */
export function complaintsOf(item: LimitRangeItem, requests: Amounts, limits: Amounts): string[] {
  return [
    ...each(item.min, (name, bound) => tooLittle(item.type, name, bound, requests?.[name], limits?.[name])),
    ...each(item.max, (name, bound) => tooMuch(item.type, name, bound, requests?.[name], limits?.[name])),
    ...each(item.maxLimitRequestRatio, (name, bound) =>
      tooWide(item.type, name, bound, requests?.[name], limits?.[name]),
    ),
  ];
}

/**
 * Returns the violations for a PVC, which only has requests. Source: the same file,
 * PersistentVolumeClaimValidateLimitFunc.
 */
export function claimComplaints(item: LimitRangeItem, requests: Amounts): string[] {
  return [
    ...each(item.min, (name, bound) => tooLittle(item.type, name, bound, requests?.[name], undefined)),
    ...each(item.max, (name, bound) => requestedTooMuch(item.type, name, bound, requests?.[name])),
  ];
}

function each(bounds: Amounts, check: (name: string, bound: string) => string | undefined): string[] {
  return sortedEntries(bounds).flatMap(([name, bound]) => check(name, bound) ?? []);
}

function tooLittle(
  type: string,
  name: string,
  bound: string,
  request: string | undefined,
  limit: string | undefined,
): string | undefined {
  const rule = `minimum ${name} usage per ${type} is ${canonicalQuantity(bound)}`;
  if (request === undefined) return `${rule}.  No request is specified`;
  if (compareQuantities(request, bound) < 0) return `${rule}, but request is ${canonicalQuantity(request)}`;
  return limit !== undefined && compareQuantities(limit, bound) < 0
    ? `${rule}, but limit is ${canonicalQuantity(limit)}`
    : undefined;
}

function tooMuch(
  type: string,
  name: string,
  bound: string,
  request: string | undefined,
  limit: string | undefined,
): string | undefined {
  const rule = `maximum ${name} usage per ${type} is ${canonicalQuantity(bound)}`;
  if (limit === undefined) return `${rule}.  No limit is specified`;
  if (compareQuantities(limit, bound) > 0) return `${rule}, but limit is ${canonicalQuantity(limit)}`;
  return request !== undefined && compareQuantities(request, bound) > 0
    ? `${rule}, but request is ${canonicalQuantity(request)}`
    : undefined;
}

function requestedTooMuch(type: string, name: string, bound: string, request: string | undefined): string | undefined {
  const rule = `maximum ${name} usage per ${type} is ${canonicalQuantity(bound)}`;
  if (request === undefined) return `${rule}.  No request is specified`;
  return compareQuantities(request, bound) > 0 ? `${rule}, but request is ${canonicalQuantity(request)}` : undefined;
}

function tooWide(
  type: string,
  name: string,
  bound: string,
  request: string | undefined,
  limit: string | undefined,
): string | undefined {
  const rule = `${name} max limit to request ratio per ${type} is ${canonicalQuantity(bound)}`;
  if (request === undefined || milliValue(request) === 0) return `${rule}, but no request is specified or request is 0`;
  if (limit === undefined || milliValue(limit) === 0) return `${rule}, but no limit is specified or limit is 0`;
  const ratio = milliValue(limit) / milliValue(request);
  return ratio * 1000 > milliValue(bound) ? `${rule}, but provided ratio is ${ratio.toFixed(6)}` : undefined;
}
