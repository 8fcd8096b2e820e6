import type { Service } from 'kubernetes-types/core/v1.d.ts';
import { getOrInsert } from '../../../../protocol/collections.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { byNamespace, NAMESPACE_INDEX, type SharedInformer } from '../../../client-go/index.ts';
import type { PodObject } from '../context.ts';

/** Service variables as a map and as the runtime's list. Both are sorted by name, shared and immutable. */
export interface ServiceEnvironment {
  readonly byName: ReadonlyMap<string, string>;
  readonly list: readonly { readonly name: string; readonly value: string }[];
}

const NOTHING: ServiceEnvironment = Object.freeze({ byName: new Map<string, string>(), list: Object.freeze([]) });
const DEFAULT = 'default';
/** The API server's Service, whose variables every container gets. */
const MASTER = 'kubernetes';

/**
 * Builds the environment variables for the Services that exist when a container starts, such as `WEB_SERVICE_HOST` and
 * `WEB_PORT_80_TCP_ADDR`. Source: kubernetes v1.32 pkg/kubelet/kubelet_pods.go, getServiceEnvVarMap;
 * pkg/kubelet/envvars/envvars.go, FromServices.
 */
export class ServiceVariables {
  /** Cached by namespace ('' for pods with service links disabled), and rebuilt after a Service changes. */
  private readonly made = new Map<string, ServiceEnvironment>();
  private readonly services: SharedInformer<Typed<Service>>;

  constructor(services: SharedInformer<Typed<Service>>) {
    this.services = services;
    services.addIndex(NAMESPACE_INDEX, byNamespace);
    const changed = (): void => this.made.clear();
    services.addHandler({
      onAdd: changed,
      onUpdate: (old, service) => (old.spec === service.spec ? undefined : changed()),
      onDelete: changed,
    });
  }

  of({ metadata, spec }: PodObject): ServiceEnvironment {
    const namespace = spec!.enableServiceLinks === false ? '' : metadata.namespace!;
    return getOrInsert(this.made, namespace, () => this.make(namespace));
  }

  private make(namespace: string): ServiceEnvironment {
    const services = [...this.services.store.byIndex(NAMESPACE_INDEX, namespace).values()].filter(
      ({ metadata }) => namespace !== DEFAULT || metadata.name !== MASTER,
    );
    const master = this.services.get(DEFAULT, MASTER);
    // If two Services have this name, the API server's takes precedence.
    const heard = master ? [...services.filter(({ metadata }) => metadata.name !== MASTER), master] : services;
    const pairs = heard.flatMap(variablesOf).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
    return pairs.length === 0
      ? NOTHING
      : { byName: new Map(pairs), list: pairs.map(([name, value]) => ({ name, value })) };
  }
}

function variablesOf({ metadata, spec }: Typed<Service>): [string, string][] {
  const { clusterIP, ports = [] } = spec!;
  if (!clusterIP || clusterIP === 'None' || ports.length === 0) return [];
  const name = variableName(metadata.name!);
  const pairs: [string, string][] = [
    [`${name}_SERVICE_HOST`, clusterIP],
    [`${name}_SERVICE_PORT`, String(ports[0].port)],
  ];
  for (const port of ports)
    if (port.name) pairs.push([`${name}_SERVICE_PORT_${variableName(port.name)}`, String(port.port)]);
  const address = clusterIP.includes(':') ? `[${clusterIP}]` : clusterIP;
  ports.forEach(({ port, protocol = 'TCP' }, i) => {
    const scheme = protocol.toLowerCase();
    const url = `${scheme}://${address}:${port}`;
    const link = `${name}_PORT_${port}_${protocol}`;
    if (i === 0) pairs.push([`${name}_PORT`, url]);
    pairs.push([link, url], [`${link}_PROTO`, scheme], [`${link}_PORT`, String(port)], [`${link}_ADDR`, clusterIP]);
  });
  return pairs;
}

const variableName = (name: string): string => name.replace(/-/g, '_').toUpperCase();
