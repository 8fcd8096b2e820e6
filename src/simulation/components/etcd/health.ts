import type { EtcdInspection } from '../../../protocol/insides/etcd.ts';
import type { HttpAnswer } from '../../contracts/programs.ts';
import type { Actor } from '../../engine/index.ts';

const NOT_READY = `[+]data_corruption ok
[+]serializable_read ok
[-]linearizable_read failed: context deadline exceeded
`;

/**
 * Answers a running member's health endpoints. `/health` and `/readyz` need a leader. `/livez` doesn't, because
 * restarting the member wouldn't bring one back. Source: etcd 3.5 server/etcdserver/api/etcdhttp/health.go.
 */
export function etcdHealth(member: Actor, path: string): HttpAnswer {
  const hasLeader = (member.inspect?.() as EtcdInspection | undefined)?.raft?.leader !== '';
  const [name] = path.split('?');
  if (name === '/health' && !path.includes('serializable=true')) {
    const body = JSON.stringify({ health: String(hasLeader), reason: hasLeader ? '' : 'RAFT NO LEADER' });
    return { status: hasLeader ? 200 : 503, body };
  }
  return name === '/readyz' && !hasLeader ? { status: 503, body: NOT_READY } : { status: 200, body: 'ok' };
}
