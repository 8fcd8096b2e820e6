import type { NonResourceRequest } from '../../apimachinery/request.ts';
import { forbidden, isStatusFailure, type Status } from '../../apimachinery/status.ts';
import type { Access } from './access.ts';
import { type Attributes, forbiddenReason } from './authorization.ts';

const nothing = { group: '', resource: '', subresource: '', namespace: '', name: '' } as const;

/** Authenticates and authorizes a non-resource request (discovery, health, version or OpenAPI). */
export function refuse(access: Access, request: NonResourceRequest): Status | undefined {
  const user = access.identify(request);
  if (isStatusFailure(user)) return user;
  const attributes: Attributes = { ...nothing, user, verb: 'get', path: request.path };
  const { decision, reason } = access.authorize(attributes);
  return decision === 'allow' ? undefined : forbidden('', '', '', forbiddenReason(attributes, reason));
}
