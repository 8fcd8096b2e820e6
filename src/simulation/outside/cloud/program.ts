import type { CloudCallInspection, InspectionOf } from '../../../protocol/insides/index.ts';
import { type CloudCall, isCloudError } from '../../contracts/cloud.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';
import { describeAnswer, describeCall, withCall } from './calls.ts';
import type { Provider } from './provider.ts';
import { Balancer } from './balancer.ts';

/** The latency of each API call. */
const ANSWER_US = 150_000;

/**
 * The API of a cloud provider, as service `cloud`.
 * Differs: the cloud provider is generic. Load balancers preserve the client's address, like AWS Network Load
 * Balancers, and take 30 s to create. The default quotas are 24 machines per region, 5 load balancers and 250 routes,
 * and quota increases apply immediately.
 */
export function cloudProgram(provider: Provider): Program {
  return function* (self: Actor): Process<void> {
    let calls: readonly CloudCallInspection[] = [];
    self.inspect = (): InspectionOf<'cloud'> => ({ ...provider.inspect(), calls });
    provider.onChange = () => self.touch();
    self.serve('cloud', function* (body, { from }) {
      const call = body as CloudCall;
      const asked = describeCall(call, provider);
      const record = (result: Pick<CloudCallInspection, 'outcome' | 'error'>): void => {
        if (!asked) return;
        const latest = { caller: from.id, method: call.method, atUs: self.engine.nowUs, ...asked, ...result };
        calls = withCall(calls, latest);
        self.touch();
      };
      record({ outcome: 'pending' });
      yield ANSWER_US;
      const answered = yield* answer(provider, call, self);
      record(describeAnswer(call, answered));
      return answered;
    });
  };
}

function* answer(provider: Provider, call: CloudCall, { engine }: Actor): Process<unknown> {
  switch (call.method) {
    case 'GetInstance':
      return provider.instance(call.name) ?? null;
    case 'GetLoadBalancer':
      return provider.balancer(call.name) !== undefined;
    case 'EnsureLoadBalancer': {
      const balancer = provider.ensureBalancer(call.spec, Balancer);
      if (isCloudError(balancer)) return balancer;
      yield Math.max(0, balancer.readyAtUs - engine.nowUs);
      balancer.begin();
      return { address: balancer.address };
    }
    case 'UpdateLoadBalancer':
      provider.balancer(call.name)?.setNodes(call.nodes);
      return null;
    case 'DeleteLoadBalancer':
      return provider.deleteBalancer(call.name) ?? null;
    case 'ListRoutes':
      return provider.routes.list;
    case 'CreateRoute': {
      const waitUs = provider.addRoute(call.route);
      if (isCloudError(waitUs)) return waitUs;
      yield waitUs;
      return null;
    }
    case 'DeleteRoute':
      provider.deleteRoute(call.name);
      return null;
    case 'GetNodeGroup':
      return { nodes: provider.group?.nodes ?? [] };
    case 'IncreaseSize':
      return provider.order(call.by) ?? null;
    case 'DeleteNode':
      provider.group?.delete(call.name);
      return null;
  }
}
