import { isSimilar } from '../../../../diagnosis/names.ts';
import { parseCallAddress } from '../../../../protocol/behaviors/call-address.ts';
import type { KubeObject } from '../../../../simulation/apimachinery/meta.ts';
import type { Inventory } from '../objects.ts';
import { hostsIn, isClearlyHost, mayBeCalled, portSettingFor, serviceAt } from '../../../../diagnosis/spec/hosts.ts';
import { expand, type Setting } from '../../../../diagnosis/spec/settings.ts';
import { tcpPortsOf, type ManifestWorkload } from './workloads.ts';

/** A Service that a container's settings name. It holds nothing else of the setting's value. */
export interface Guess {
  readonly service: KubeObject;
  readonly host: string;
  readonly port: number;
  readonly source: string;
  /** Ways to write the address with variables, best first. */
  readonly templates: readonly string[];
}

/** The Service that a host which doesn't resolve clearly means: by a similar name, or in another namespace. */
function misspelledService(
  host: string,
  { object, spec }: ManifestWorkload,
  inventory: Inventory,
): KubeObject | undefined {
  if (spec.hostAliases?.some(({ hostnames }) => hostnames?.includes(host))) return undefined;
  const [written, ...rest] = host.split('.');
  const services = inventory.ofKind('Service');
  const [similar] = services.flatMap(({ metadata: { name = '' } }) =>
    isSimilar(written, name, true)
      ? (serviceAt([name, ...rest].join('.'), object.metadata.namespace, inventory) ?? [])
      : [],
  );
  const isInCluster = rest.length === 0 || rest[0] === 'default' || rest.includes('svc');
  return similar ?? services.find(({ metadata }) => isInCluster && metadata.name === written);
}

/**
 * The Services of other workloads that these settings name, once per host and port. A misspelled name counts only if
 * it's also in `publicSettings`, which have no Secret values, because a guess is stored and shown.
 */
export function guessCalls(
  settings: readonly Setting[],
  publicSettings: readonly Setting[],
  caller: ManifestWorkload,
  inventory: Inventory,
): Guess[] {
  const guesses = new Map<string, Guess>();
  for (const [index, setting] of settings.entries()) {
    const { key, value, source, isVariable } = setting;
    if (!mayBeCalled(setting)) continue;
    for (const named of hostsIn(setting)) {
      const host = named.host.toLowerCase();
      const mayBeMisspelled =
        isClearlyHost(setting, host, named.port) &&
        publicSettings.some((one) => one.source === source && one.value.includes(named.host));
      const service =
        serviceAt(host, caller.object.metadata.namespace, inventory) ??
        (mayBeMisspelled ? misspelledService(host, caller, inventory) : undefined);
      // Without a selector, a Service leads out of the cluster, where nothing would answer.
      if (!service?.spec?.selector || service.spec.externalName || caller.services.includes(service)) continue;
      const [first] = tcpPortsOf(service);
      const pair = /:\d/.test(value) ? undefined : portSettingFor(setting, [...settings.slice(index), ...settings]);
      const usual = service.spec.clusterIP === 'None' ? Number(first?.targetPort) || first?.port : first?.port;
      const port = Number(pair?.value ?? named.port ?? usual);
      const address = `${host}:${port}`;
      const isUdp = !first && service.spec.ports?.length > 0;
      if (isUdp || !parseCallAddress(address) || guesses.has(address)) continue;
      const paired = pair ? [`$(${key}):$(${pair.key})`] : [];
      const templates = isVariable ? [...paired, `$(${key})`, `$(${key}):${port}`] : [];
      guesses.set(address, { service, host, port, source, templates });
    }
  }
  return [...guesses.values()];
}

/** Uses variables if they still give this address after the import, so that the call follows a change to them. */
export function addressOf({ host, port, templates }: Guess, variables: ReadonlyMap<string, string>): string {
  const survives = (template: string): boolean => {
    const target = parseCallAddress(expand(template, variables));
    return target?.host === host && target.port === port;
  };
  return templates.find(survives) ?? `${host}:${port}`;
}
