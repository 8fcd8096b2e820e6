// A node's rules as observers see them. Each result is computed once, because every traced packet asks for one.
import { getOrInsert } from '../../../protocol/collections.ts';
import type { ServiceRules } from '../../../protocol/insides/packets.ts';
import type { Flow } from '../../linux/index.ts';
import type { Services } from './backend.ts';
import type { ServicePort, SyncedService } from './service-ports.ts';

const MAX_LISTED = 12;
const rulesByPort = new WeakMap<ServicePort, ServiceRules[]>();
const addressesByService = new WeakMap<SyncedService, readonly string[]>();

/** Returns the rules that a connection matches, or undefined if it isn't for a port of a Service. */
export function matchedRules(services: Services, mode: ServiceRules['mode'], flow: Flow): ServiceRules | undefined {
  const found = services.find(flow);
  if (typeof found !== 'object') return undefined;
  const { port, atNode: isNodePort } = found;
  const policy = isNodePort ? flow.forwarded && port.externalPolicy : port.internalPolicy;
  const isLocal = policy === 'Local' && mode !== 'userspace';
  const known = rulesByPort.get(port) ?? [];
  const same = known.find((rules) => rules.isNodePort === isNodePort && rules.isLocal === isLocal);
  if (same) return same;
  const usable = isLocal ? port.local : port.endpoints;
  const endpoints = usable.slice(0, MAX_LISTED).map((endpoint) => `${endpoint.ip}:${endpoint.port}`);
  const rules = { service: port.portName.split(':')[0], mode, isNodePort, isLocal, endpoints, count: usable.length };
  rulesByPort.set(port, [...known, rules]);
  return rules;
}

/** The IP addresses of a Service's first few ready endpoints. */
export function readyAddresses(synced: SyncedService): readonly string[] {
  return getOrInsert(addressesByService, synced, () => {
    const all = synced.slices.flatMap(({ endpoints }) => endpoints);
    const ready = all.filter(({ conditions }) => conditions?.ready !== false).slice(0, MAX_LISTED);
    return ready.map((endpoint) => endpoint.addresses[0]);
  });
}
