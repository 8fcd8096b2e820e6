import { parseCallAddress } from '../../../../protocol/call-address.ts';
import type { KubeObject } from '../../../../simulation/apimachinery/meta.ts';
import type { Inventory } from '../objects.ts';
import { expand, type Setting } from './settings.ts';
import { tcpPortsOf, type Workload } from './workloads.ts';

/** A Service that a container's settings name. It holds nothing else of the setting's value. */
export interface Guess {
  readonly service: KubeObject;
  readonly host: string;
  readonly port: number;
  readonly source: string;
  /** Ways to write the address with variables, best first. */
  readonly templates: readonly string[];
}

/** `redisHost`, `--redis-host` and `REDIS_HOST` are all `redis_host`. */
const wordsOf = (key: string): string =>
  key
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '_');

const HOST_KEY = /(host(_?name)?|addr(ess)?|server|service|endpoint|url|uri|broker|upstream|seed|node)(e?s)?$/;
/** Addresses for browsers, the server's own, and telemetry, whose failure doesn't fail a request. */
const NOT_CALLED =
  /(^|_)(cors|origins?|allowed|trusted|redirect|callback|public|external|advertised?|listen|bind|no_proxy|issuer|audience|frontend_url|virtual|vhost|header|react_app|vite|vue_app|otel|otlp|dd|jaeger|zipkin|tracing|statsd)(_|$)/;
const NOT_ADDRESS = /(user(_?name)?|pass(word|wd)?|pwd|secret|token|key|image)$/;

/** Finds the Service of `NAME`, `NAME.NAMESPACE`, a full name, or a StatefulSet's pod under any of those. */
function serviceAt(host: string, ownNamespace: string | undefined, inventory: Inventory): KubeObject | undefined {
  const labels = host.replace(/\.svc(\.cluster\.local\.?)?$/, '').split('.');
  const find = ([name = '', namespace = ownNamespace, extra]: readonly (string | undefined)[]):
    KubeObject | undefined => (extra === undefined ? inventory.get('Service', namespace, name) : undefined);
  const set = /^(.+)-\d+$/.exec(labels[0])?.[1];
  const isPod = set !== undefined && inventory.get('StatefulSet', labels[2] ?? ownNamespace, set);
  return find(labels) ?? (isPod ? find(labels.slice(1)) : undefined);
}

/** The hosts in a value. A bare word counts only if the key says that it's a host. */
function hostsIn({ key, value }: Setting): { readonly host: string; readonly port?: number }[] {
  const [, named, ownPort] =
    /(?:^|[;\s])(?:host|server|data source)=(?:tcp:)?([\w.-]+)(?:[:,](\d+))?/i.exec(value) ?? [];
  if (named) return [{ host: named, port: Number(ownPort ?? /\bport=(\d+)/i.exec(value)?.[1]) || undefined }];
  const withoutCredentials = value.replace(/(^|\/\/)(?:(?!:\/\/)\S)*@/g, '$1');
  return withoutCredentials.split(/[\s,;"'()[\]=]+/).flatMap((word) => {
    const [, scheme, host, port] = /^([\w+:]+:\/{2,3})?([a-z][\w.-]*)(?::(\d+))?(?:[/?].*)?$/i.exec(word) ?? [];
    const isHost = host && (scheme || port || /\.svc\b/.test(host) || HOST_KEY.test(wordsOf(key)));
    return isHost ? { host, port: port ? Number(port) : parseCallAddress(word)?.port } : [];
  });
}

/** `DB_PORT` for `DB_HOST`. A plain `PORT` variable is the container's own. */
function portSettingFor(host: Setting, following: readonly Setting[]): Setting | undefined {
  const words = wordsOf(host.key);
  const keys = [words.replace(HOST_KEY, 'port'), `${words}_port`].filter((key) => !host.isVariable || key !== 'port');
  const isBeside = (one: Setting): boolean => (host.isVariable ? one.isVariable === true : one.source === host.source);
  return following.find((one) => isBeside(one) && /^\d+$/.test(one.value) && keys.includes(wordsOf(one.key)));
}

/** The Services of other workloads that these settings name, once per host and port. */
export function guessCalls(settings: readonly Setting[], caller: Workload, inventory: Inventory): Guess[] {
  const guesses = new Map<string, Guess>();
  for (const [index, setting] of settings.entries()) {
    const { key, value, source, isVariable } = setting;
    if (NOT_CALLED.test(wordsOf(key)) || NOT_ADDRESS.test(wordsOf(key))) continue;
    for (const named of hostsIn(setting)) {
      const host = named.host.toLowerCase();
      const service = serviceAt(host, caller.object.metadata.namespace, inventory);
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
