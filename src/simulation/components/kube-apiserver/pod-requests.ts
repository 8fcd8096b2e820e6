import type { ApiRequestReading } from '../../../protocol/insides/readings.ts';
import type { ApiRequest } from '../../apimachinery/request.ts';
import type { AuditRecord } from './audit.ts';
import type { UserInfo } from './authentication.ts';

const EXTRA = 'authentication.kubernetes.io';

/**
 * Describes a request that one of the user's pods has sent, which its ServiceAccount token names. Undefined for any
 * other client, and for discovery. `reason` is that of a failure, or ''.
 */
export function podRequestOf(
  { verb, group, resource, subresource = '', pod: sender }: ApiRequest,
  user: UserInfo,
  record: AuditRecord,
  reason: string,
): ApiRequestReading | undefined {
  const pod = sender?.name ?? user.extra?.[`${EXTRA}/pod-name`]?.[0];
  if (pod === undefined || !resource || record.heartbeat) return undefined;
  const namespace = user.name.split(':')[2];
  if (namespace === 'kube-system') return undefined;
  const { about, code, atUs } = record;
  return {
    type: 'api-request',
    about: `pods/${namespace}/${pod}`,
    uid: sender?.uid ?? user.extra?.[`${EXTRA}/pod-uid`]?.[0] ?? '',
    part: `@api/${verb}/${resource}`,
    name: about.slice(about.lastIndexOf('/') + 1),
    verb,
    group,
    resource,
    subresource,
    code,
    reason,
    atUs,
  };
}
