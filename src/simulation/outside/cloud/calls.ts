import type { CloudCallInspection } from '../../../protocol/insides/cloud.ts';
import { type CloudCall, isCloudError } from '../../contracts/cloud.ts';
import type { Provider } from './provider.ts';

/** What a call asks for, before it's answered. Undefined for the reads that clients repeat routinely. */
export function describeCall(
  call: CloudCall,
  provider: Provider,
): Pick<CloudCallInspection, 'action' | 'subject'> | undefined {
  const serviceOf = (name: string): string => provider.balancer(name)?.inspect().service ?? name;
  switch (call.method) {
    case 'GetInstance':
      return { action: 'findMachine', subject: call.name.slice(call.name.lastIndexOf('/') + 1) };
    case 'EnsureLoadBalancer':
      return {
        action: provider.balancer(call.name)?.address ? 'updateBalancer' : 'createBalancer',
        subject: call.spec.service,
      };
    case 'UpdateLoadBalancer':
      return { action: 'updateBalancer', subject: serviceOf(call.name) };
    case 'DeleteLoadBalancer':
      return { action: 'deleteBalancer', subject: serviceOf(call.name) };
    case 'CreateRoute':
      return { action: 'createRoute', subject: call.route.targetNode };
    case 'DeleteRoute':
      return {
        action: 'deleteRoute',
        subject: provider.routes.list.find(({ name }) => name === call.name)?.targetNode ?? call.name,
      };
    case 'IncreaseSize':
      return { action: 'createMachines', subject: String(call.by) };
    case 'DeleteNode':
      return { action: 'deleteMachine', subject: call.name };
    case 'GetLoadBalancer':
    case 'GetNodeGroup':
    case 'ListRoutes':
      return undefined;
  }
}

export function describeAnswer({ method }: CloudCall, answer: unknown): Pick<CloudCallInspection, 'outcome' | 'error'> {
  if (isCloudError(answer)) return { outcome: 'overQuota', error: answer.error };
  // The machines arrive or shut down after the answer.
  if (method === 'IncreaseSize' || method === 'DeleteNode') return { outcome: 'accepted' };
  return { outcome: method === 'GetInstance' && answer === null ? 'notFound' : 'done' };
}

/** The time in which a client removes a missing machine from the load balancers and routes. */
const CLEANUP_US = 15_000_000;

/** Replaces the caller's previous call. The cleanup after a missing machine doesn't, because it would hide its cause at once. */
export function withCall(
  calls: readonly CloudCallInspection[],
  call: CloudCallInspection,
): readonly CloudCallInspection[] {
  const previous = calls.find(({ caller }) => caller === call.caller);
  const isCleanup = call.action === 'updateBalancer' || call.action === 'deleteRoute';
  if (isCleanup && previous?.outcome === 'notFound' && call.atUs - previous.atUs < CLEANUP_US) return calls;
  return [...calls.filter((other) => other !== previous), call];
}
