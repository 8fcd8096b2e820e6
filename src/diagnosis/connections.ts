// The addresses that containers are configured with or have called.
import { memoized } from '../protocol/collections.ts';
import type { CallState } from '../protocol/index.ts';
import type { KubeObject } from '../simulation/apimachinery/meta.ts';
import type { Cluster } from './cluster.ts';
import type { Side } from './model.ts';
import { at } from './sides.ts';
import { hostsIn, isClearlyHost, isForBrowser, mayBeCalled, portSettingFor, serviceAt, wordsOf } from './spec/hosts.ts';
import type { Setting } from './spec/settings.ts';
import { HOST_ARGUMENT } from './spec/tools.ts';
import { type Program, programsIn } from './workloads.ts';

/** An older call was made while the app was starting, or before a change. */
const RECENT_US = 20_000_000;

/** The server's own name. */
const OWN_NAME =
  /^_?((app|http|server|base|site|root|web|nginx)_)?(host(_?name)?|addr(ess)?|url)$|(^|_)(site|root|nextauth)_url$/;

export interface Connection {
  readonly program: Program;
  readonly host: string;
  readonly port: number | undefined;
  /** The variable's or the file's name, `args`, or '' if only the run shows the address. */
  readonly source: string;
  readonly side: Side;
  /** Set if the port has a setting of its own. */
  readonly portSide?: Side | undefined;
  /** Whether it's meant as another server's address, even if no Service has the name. */
  readonly isClear: boolean;
  readonly isForBrowser?: boolean;
  readonly service: KubeObject | undefined;
  readonly call: CallState | undefined;
}

/** Where a setting is written. */
export function sideOfSetting(
  { container, at: inContainer }: Program,
  { origin, key, value, isVariable }: Setting,
): Side {
  if (origin) return at(origin.object, origin.object.stringData?.[origin.key] ? 'stringData' : 'data', origin.key);
  if (isVariable) return inContainer(`env.${container.env?.findLastIndex(({ name }) => name === key)}.value`);
  const list = container.command?.some((one) => one.includes(value)) || !container.args ? 'command' : 'args';
  const index = container[list]?.findIndex((one) => one.includes(value)) ?? -1;
  return inContainer(index < 0 ? list : `${list}.${index}`);
}

type Address = Omit<Connection, 'program' | 'service' | 'call'>;

function* addressesOf(program: Program): Generator<Address> {
  const { settings, container } = program;
  for (const [index, setting] of settings.entries()) {
    const { key, source, isVariable } = setting;
    const value = setting.value.replaceAll('127.0.0.1', 'localhost');
    if (!(mayBeCalled(setting) || isForBrowser(setting))) continue;
    for (const { host, port } of hostsIn({ ...setting, value: value.replace(/\$\(\w+\)/g, '$') })) {
      const pair = /:\d/.test(value) ? undefined : portSettingFor(setting, [...settings.slice(index), ...settings]);
      const isOwn = OWN_NAME.test(wordsOf(key)) || (host === 'localhost' && /(^|_)base_url$/i.test(key));
      const isUrl = source === 'args' && value.includes('://') && host !== 'localhost';
      yield {
        host: host.toLowerCase(),
        port: pair ? Number(pair.value) : port,
        source,
        side: {
          ...sideOfSetting(program, setting),
          value: setting.value.includes(host) ? host : '127.0.0.1',
          label: 'host',
        },
        portSide: pair && { ...sideOfSetting(program, pair), value: pair.value, label: 'port' },
        isClear: (isVariable === true || isUrl) && !isOwn && isClearlyHost(setting, host.toLowerCase(), port),
        isForBrowser: isForBrowser(setting),
      };
    }
  }
  for (const [, host, port] of [container.command, container.args].flat().join(' ').matchAll(HOST_ARGUMENT)) {
    const side = { ...sideOfSetting(program, { key: '', value: host, source: 'args' }), value: host, label: 'host' };
    yield { host, port: Number(port) || undefined, source: 'args', side, isClear: host !== 'localhost' };
  }
}

export const isFailed = (call: CallState | undefined): boolean => (call?.outcome ?? 'ok') !== 'ok';

export const connectionsIn = memoized((cluster: Cluster): Connection[] =>
  programsIn(cluster).flatMap((program) => {
    const { workload, container } = program;
    const calls = workload.pods
      .flatMap((pod) => cluster.readingsOf(pod, 'calls'))
      .flatMap((reading) => (reading.container === container.name ? reading.calls : []))
      .filter(({ atUs = 0 }) => atUs > (cluster.source.run?.atUs ?? 0) - RECENT_US)
      .sort((a, b) => Number(isFailed(b)) - Number(isFailed(a)));
    const addresses = [...addressesOf(program)];
    const isSame = (a: Address | CallState, b: Address | CallState): boolean =>
      a.host === b.host && (!a.port || !b.port || a.port === b.port);
    for (const call of calls)
      if (!addresses.some((one) => isSame(one, call)))
        addresses.push({ host: call.host, port: call.port, source: '', side: program.at('image'), isClear: false });
    return addresses.map((one) => ({
      ...one,
      program,
      call: calls.find((call) => isSame(one, call)),
      service:
        serviceAt(one.host, workload.namespace, cluster) ??
        (/^\d/.test(one.host) ? cluster.ofKind('Service').find(({ spec }) => spec?.clusterIP === one.host) : undefined),
    }));
  }),
);
