import { BoundedCache, getOrInsert } from '../../../../protocol/collections.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Clock } from '../clock.ts';
import type { Scope } from '../scope.ts';
import { Ledger, ledgerOf, notBorn } from './ledger.ts';

/** Bounds the cache, because external clients can send any user agent. */
const MAX_MANAGERS = 2_000;
const managers = new BoundedCache<string, string>(MAX_MANAGERS);

/** The manager that a client names, or the first word of its user agent. Source: apiserver endpoints/handlers/create.go, managerOrUserAgent. */
function managerOf({ request }: Scope): string {
  const named = request.query?.fieldManager;
  if (named !== undefined && named !== '') return named;
  return getOrInsert(managers, request.userAgent, fromUserAgent);
}

const MANAGER_MAX = 128;

function fromUserAgent(userAgent: string): string {
  return (
    userAgent
      .split('/')[0]
      .replace(/[^\x20-\x7e]/g, '')
      .slice(0, MANAGER_MAX) || 'unknown'
  );
}

/** Records the managers of a new object's fields, as sent and defaulted but before admission. */
export function noteCreate(scope: Scope, clock: Clock, object: KubeObject): Ledger {
  return note(scope, clock, undefined, notBorn, object);
}

/** Records the managers of the fields that an update changes, as sent and before admission and the kind's strategy. */
export function noteUpdate(scope: Scope, clock: Clock, live: KubeObject, next: KubeObject): Ledger | undefined {
  const before = ledgerOf(live);
  if (next === live) return before;
  return note(scope, clock, before, live, next);
}

function note(scope: Scope, clock: Clock, before: Ledger | undefined, live: KubeObject, next: KubeObject): Ledger {
  const { kind, release } = scope.resource;
  return Ledger.after({
    before,
    given: next.metadata.managedFields,
    live,
    next,
    kind,
    release,
    apiVersion: scope.apiVersion,
    subresource: scope.subresource,
    manager: managerOf(scope),
    time: clock.now(),
  });
}
