import type { CloudCall, CloudError } from '../../contracts/cloud.ts';
import { type Actor, isNetworkFailure, type NetworkFailure, type Process } from '../../engine/index.ts';

/** The timeout for provider calls. It's long because the provider responds only when a load balancer is ready. */
const TIMEOUT_US = 120_000_000;

/** The controllers' client for the cloud provider's API. */
export class Cloud {
  private readonly self: Actor;
  private readonly provider: () => Actor;

  constructor(self: Actor, provider: () => Actor) {
    this.self = self;
    this.provider = provider;
  }

  /**
   * Returns the provider's response, or an error worded like Go's HTTP client. `about` is the object the call is for.
   */
  *ask<T>(call: CloudCall, about: string): Process<T | CloudError> {
    const reply = yield* this.self.engine.network.call<T | CloudError | NetworkFailure>(
      this.self,
      this.provider(),
      'cloud',
      call.method,
      call,
      // Routes are polled every ten seconds, so mark the call as routine heartbeat traffic.
      { about, timeoutUs: TIMEOUT_US, ...(call.method === 'ListRoutes' ? { kind: 'heartbeat' } : {}) },
    );
    if (!isNetworkFailure(reply)) return reply;
    const { reason } = reply;
    const text =
      reason === 'connection refused'
        ? 'dial tcp 203.0.113.0:443: connect: connection refused'
        : reason === 'timeout'
          ? 'context deadline exceeded'
          : reason;
    return { error: `Post "https://api.cloud.example/${call.method}": ${text}` };
  }
}
