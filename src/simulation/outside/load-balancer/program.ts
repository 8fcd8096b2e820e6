import type { InspectionOf } from '../../../protocol/insides/index.ts';
import type { NonResourceRequest, NonResourceResponse } from '../../apimachinery/request.ts';
import { type Actor, isNetworkFailure, type Process, type Program } from '../../engine/index.ts';
import type { LoadBalancer } from './load-balancer.ts';

/** HAProxy's defaults: `inter 2s fall 3 rise 2`. */
const INTERVAL_US = 2_000_000;
const FALL = 3;
const RISE = 2;

const readyz: NonResourceRequest = {
  path: '/readyz',
  accept: 'text/plain',
  user: 'system:anonymous',
  userAgent: 'haproxy',
};

/**
 * Checks each API server's readiness every two seconds. Three failures remove a server, and two successes restore it.
 */
export function loadBalancerProgram(balancer: LoadBalancer): Program {
  return function* (self: Actor): Process<void> {
    self.inspect = (): InspectionOf<'load-balancer'> => balancer.inspect();
    for (const server of balancer.servers) self.spawn(check(self, balancer, server));
  };
}

function* check(self: Actor, balancer: LoadBalancer, server: Actor): Process<void> {
  const { engine } = self;
  for (let against = 0, startUs = engine.nowUs; ; yield startUs + INTERVAL_US - engine.nowUs) {
    startUs = engine.nowUs;
    const isUp = balancer.isUp(server);
    const reply = yield* engine.network.call<NonResourceResponse>(self, server, 'discovery', 'GET /readyz', readyz, {
      kind: 'heartbeat',
      timeoutUs: INTERVAL_US,
    });
    const isWell = !isNetworkFailure(reply) && reply.code === 200;
    against = isWell === isUp ? 0 : against + 1;
    if (against < (isUp ? FALL : RISE)) continue;
    against = 0;
    if (isWell) balancer.markUp(server);
    else balancer.markDown(server);
    self.why(isWell ? 'load-balancer.up' : 'load-balancer.down', server.id, { server: server.machine.name });
    self.touch();
  }
}
