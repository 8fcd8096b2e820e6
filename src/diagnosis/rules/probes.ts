import { portsOf } from '../../read-cluster/endpoints.ts';
import type { Cluster } from '../cluster.ts';
import { doubtOf, isSeenListening, mentions, openPortsOf, portNumber, renumbered } from '../listening.ts';
import type { Mistake } from '../model.ts';
import { along, change, listText, present, remove, set } from '../sides.ts';
import { SIDE_PORT } from '../spec/ports.ts';
import { isKnownToLack } from '../spec/tools.ts';
import { lacksFiles, type Program, programsIn, serversOf } from '../workloads.ts';

const TYPES = ['startup', 'liveness', 'readiness'] as const;
type ProbeType = (typeof TYPES)[number];

/** Controllers and proxies serve their health on ports from here up, which they rarely declare. */
const MIN_HEALTH_PORT = 9_400;

/** The kubelet's message, if the probe's last run failed or it has restarted the container. */
export function probeFailure(
  cluster: Cluster,
  { trouble, container }: Program,
  type: string,
): Pick<Mistake, 'symptom' | 'detail'> {
  if (!trouble) return {};
  const reading = cluster
    .readingsOf(trouble.pod, 'probe')
    .find((one) => one.container === container.name && one.probe.toLowerCase() === type);
  const detail = cluster
    .warningsOf(trouble.pod)
    .find(({ message }) => message.toLowerCase().startsWith(`${type} probe`))?.message;
  return detail && !reading?.passed && !reading?.cpu ? { symptom: trouble.symptom, detail } : {};
}

function portOf({ container, at }: Program, type: ProbeType) {
  const probe = container[`${type}Probe`];
  const handler = (['httpGet', 'tcpSocket', 'grpc'] as const).find((one) => probe?.[one]);
  return (
    handler && { port: probe![handler]!.port, side: { ...at(`${type}Probe.${handler}.port`), label: `${type}Probe` } }
  );
}

function wrongPort(cluster: Cluster, program: Program, type: ProbeType): Omit<Mistake, 'rule'> | undefined {
  const [probed, open] = [portOf(program, type), openPortsOf(program)];
  if (!probed) return undefined;
  const [{ port, side }, [meant]] = [probed, open];
  const number = portNumber([program], port);
  const same = present(...TYPES.map((one) => portOf(program, one))).filter((one) => one.port === port);
  const [first, ...more] = meant
    ? same.map((one) => change(one.side, number ? meant.port : (meant.name ?? meant.port)))
    : [];
  const fix = (meant && renumbered([program], port, meant.port)) ?? (first && along(first, ...more));
  const ports = listText(open.map((one) => (one.name ? `${one.port} (${one.name})` : one.port)));
  if (number === undefined)
    return {
      variant: 'name',
      detail: undefined,
      sides: [side, meant?.side ?? program.at('name')],
      fixes: present(fix),
    };
  const neighbors = serversOf(cluster, program.workload).flatMap(openPortsOf);
  if (!meant || neighbors.some((one) => one.port === number)) return undefined;
  const servicePorts = program.workload.services.flatMap(portsOf);
  const isSeen = isSeenListening(program);
  const isPlausible =
    mentions(program, number) ||
    number >= MIN_HEALTH_PORT ||
    SIDE_PORT.test(meant.name ?? '') ||
    (meant.from === 'declared' && servicePorts.some(({ targetPort }) => targetPort === number));
  const isServicePort = servicePorts.some(
    (one) => [one.port, one.nodePort].includes(number) && portNumber([program], one.targetPort ?? 0) !== number,
  );
  if (!isSeen && isPlausible && !isServicePort) return undefined;
  return {
    variant: isServicePort ? 'service' : isSeen ? 'listens' : undefined,
    values: { port: number, ports },
    sides: [side, meant.side],
    assumes: isSeen ? doubtOf([program], number) : meant.from === 'setting' ? 'setting' : 'port',
    fixes: present(fix),
  };
}

function wrongRequest(
  { container, at, isReal }: Program,
  type: ProbeType,
  detail = '',
): Omit<Mistake, 'rule'> | undefined {
  const { httpGet, tcpSocket, exec } = container[`${type}Probe`]!;
  const inProbe = (path: string) => at(`${type}Probe.${path}`);
  const [host, image] = [inProbe(tcpSocket ? 'tcpSocket.host' : 'httpGet.host'), at('image')];
  if (/^(localhost|127\.0\.0\.1)$/.test(host.value ?? ''))
    return { variant: 'host', sides: [host], fixes: [remove(host)] };
  if (!isReal) return undefined;
  const [, status] = /statuscode: (40\d)/.exec(detail) ?? [];
  if (status)
    return {
      variant: 'path',
      values: { status },
      sides: [inProbe('httpGet.path'), image],
      fixes: present(httpGet?.path !== '/' && change(inProbe('httpGet.path'), '/')),
    };
  if (detail.includes('HTTP response to HTTPS'))
    return {
      variant: 'scheme',
      sides: [inProbe('httpGet.scheme'), image],
      fixes: [change(inProbe('httpGet.scheme'), 'HTTP')],
    };
  if (httpGet && /malformed HTTP|EOF|reset by peer/.test(detail))
    return {
      variant: 'protocol',
      sides: [inProbe('httpGet'), image],
      fixes: [
        { ...along(set(inProbe('tcpSocket.port'), httpGet.port), remove(inProbe('httpGet'))), label: 'tcpProbe' },
      ],
    };
  const isMissing = /executable file not found|: not found/.test(detail) && !exec?.command?.[0]?.includes(' ');
  return exec && isMissing
    ? {
        variant: 'command',
        sides: [inProbe('exec.command'), image],
        assumes: isKnownToLack(image.value, exec.command?.[0]) ? undefined : 'limit',
      }
    : undefined;
}

export function* probes(cluster: Cluster): Generator<Mistake> {
  for (const program of programsIn(cluster)) {
    const { container, workload } = program;
    const told = new Set<unknown>();
    for (const type of TYPES.filter((one) => container[`${one}Probe`] && !workload.spec.hostNetwork)) {
      const { port } = portOf(program, type) ?? {};
      const [failure, values] = [probeFailure(cluster, program, type), { probe: type, container: container.name }];
      const ofPort = wrongPort(cluster, program, type);
      const ofRequest = !ofPort && wrongRequest(program, type, failure.detail);
      if (ofRequest)
        yield {
          rule: 'probe',
          assumes: ofRequest.variant === 'path' && lacksFiles(cluster, workload) ? 'limit' : undefined,
          ...failure,
          ...ofRequest,
          values: { ...values, ...ofRequest.values },
        };
      if (!ofPort || told.has(port)) continue;
      told.add(port);
      const shown = TYPES.filter((one) => portOf(program, one)?.port === port)
        .map((one) => probeFailure(cluster, program, one))
        .find(({ symptom }) => symptom);
      yield { rule: 'probePort', ...shown, ...ofPort, values: { ...values, ...ofPort.values } };
    }
  }
}

/** A probe that gives up before the server has started. Use it only if nothing else explains the restarts. */
export function* earlyProbes(cluster: Cluster): Generator<Mistake> {
  for (const program of programsIn(cluster)) {
    const { container, at, isReal, trouble } = program;
    const type = container.startupProbe ? 'startup' : 'liveness';
    const probe = container[`${type}Probe`];
    if (!probe || trouble?.awaited) continue;
    const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = probe;
    const seconds = initialDelaySeconds + periodSeconds * (failureThreshold - 1);
    const failure = probeFailure(cluster, program, type);
    const sleep = Number(
      /\bsleep (\d+)s?\s*(;|&&|\n)\s*(?!rm\b|done\b)\S/.exec(
        [container.command, container.args].flat().join(' '),
      )?.[1] ?? 0,
    );
    const isKilled =
      isReal &&
      failure.symptom === 'restarts' &&
      failure.detail!.includes('refused') &&
      !/^[12]$/.test(String(trouble!.troubled!.exit?.exitCode));
    const expected = Math.max(
      isKilled || !isReal ? sleep : 0,
      isReal || type === 'startup' ? 0 : (container.readinessProbe?.initialDelaySeconds ?? 0),
    );
    if (expected <= seconds + periodSeconds && !isKilled) continue;
    const side = at(`${type}Probe.initialDelaySeconds`);
    const other =
      expected > seconds &&
      at(expected === sleep ? (container.args ? 'args' : 'command') : 'readinessProbe.initialDelaySeconds');
    const values = { probe: type, container: container.name, seconds, expected };
    yield {
      rule: 'earlyProbe',
      variant: other ? 'expected' : undefined,
      values,
      sides: present(side, other),
      ...(isKilled && failure),
      assumes: isKilled && other ? undefined : 'slowStart',
      fixes: [set(side, Math.max(expected, seconds) + 30)],
    };
  }
}
