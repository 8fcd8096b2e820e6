import { formatMicroTime } from '../../../apimachinery/time.ts';
import type { EtcdCall } from '../../../contracts/etcd.ts';
import type { Actor, NetworkFailure } from '../../../engine/index.ts';
import { hostAddress, writeLog } from '../../../linux/index.ts';

const PAUSE_US = 2_000_000;

/**
 * Writes failed reads and writes of etcd to the API server's log, in the format of a real v1.34.3 server. Differs: the
 * API server logs at most one failed call to etcd every two seconds.
 */
export class EtcdFailureLog {
  private nextAtUs = 0;
  private readonly self: Actor;

  constructor(self: Actor) {
    this.self = self;
  }

  add(member: Actor, { method }: EtcdCall, { reason }: NetworkFailure): void {
    const { self } = this;
    const { nowUs } = self.engine;
    if (nowUs < this.nextAtUs || (method !== 'range' && method !== 'txn')) return;
    this.nextAtUs = nowUs + PAUSE_US;
    const address = `${member.machine === self.machine ? '127.0.0.1' : hostAddress(member.machine.name)}:2379`;
    const cause =
      reason === 'connection refused'
        ? `latest balancer error: connection error: desc = "transport: Error while dialing: dial tcp ${address}: connect: connection refused"`
        : 'context deadline exceeded';
    const line = {
      level: 'warn',
      ts: formatMicroTime(nowUs),
      logger: 'etcd-client',
      caller: 'v3/retry_interceptor.go:65',
      msg: 'retrying of unary invoker failed',
      target: `etcd-endpoints://0xc0009ec1e0/${address}`,
      method: `/etcdserverpb.KV/${method === 'range' ? 'Range' : 'Txn'}`,
      attempt: 0,
      error: `rpc error: code = DeadlineExceeded desc = ${cause}`,
    };
    writeLog(self, JSON.stringify(line));
  }
}
