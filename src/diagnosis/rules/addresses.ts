// Addresses in a container's settings that lead nowhere.
import { portsOf } from '../../read-cluster/endpoints.ts';
import type { KubeObject } from '../../simulation/apimachinery/meta.ts';
import type { Cluster } from '../cluster.ts';
import { type Connection, connectionsIn } from '../connections.ts';
import { mayListen, openPortsOf } from '../listening.ts';
import type { Mistake } from '../model.ts';
import { isSimilar, onlyOne } from '../names.ts';
import { fieldName, along, at, change, listText, moveInto, nameOf, present, replace, set } from '../sides.ts';
import { isOwnName } from '../spec/hosts.ts';
import { configuredPorts, declaredPorts } from '../spec/ports.ts';
import { connectionSymptom, serviceSymptom } from '../symptoms.ts';
import { type Program, programsOf, selectedBy, serversOf, type Workload, workloadsIn } from '../workloads.ts';

type AddressMistake = Pick<Mistake, 'rule' | 'variant' | 'values' | 'sides' | 'fixes'>;

const DATABASE_PORTS = [1_433, 3_306, 5_432, 27_017];
const CLUSTER_SUFFIX = /\.(svc|(svc\.)?cluster(\.local)?|svc\.local)\.?$/;

/** A connection is certain only if a simulated program was seen to make it. */
export function evidenceOf(
  cluster: Cluster,
  connection: Connection,
): Pick<Mistake, 'symptom' | 'assumes' | 'affects' | 'detail'> {
  const { program, call, host, service } = connection;
  const symptom = connectionSymptom(cluster, connection);
  const isCertain = symptom && (program.isReal || (call && call.guessedFrom === undefined));
  const detail = program.trouble?.log.includes(host) ? program.trouble.log : undefined;
  return {
    symptom,
    assumes: isCertain ? undefined : 'call',
    affects: present(program.workload.object, service).map(nameOf),
    detail,
  };
}

const hostOf = ({ metadata: { name = '', namespace } }: KubeObject, from: string): string =>
  namespace === from ? name : `${name}.${namespace}`;

/** The only other Service that has the port, or a name that the setting mentions. */
function serviceByUse(cluster: Cluster, { program: { workload }, port, source }: Connection): KubeObject | undefined {
  const others = cluster.beside(workload.object, 'Service').filter((one) => !workload.services.includes(one));
  const unused = others.filter(
    (one) => !connectionsIn(cluster).some(({ service, program }) => service === one && program.workload === workload),
  );
  return (
    onlyOne(unused.filter((one) => port !== 80 && portsOf(one).some((own) => own.port === port))) ??
    onlyOne(unused.filter(({ metadata }) => isSimilar(source, metadata.name!))) ??
    onlyOne(
      unused.filter(
        (one) =>
          !port &&
          /(^|_)(DB|DATABASE)_|SQL|POSTGRES|MONGO/.test(source) &&
          DATABASE_PORTS.includes(portsOf(one)[0]?.port),
      ),
    )
  );
}

/** A workload that has no Service, although its name, image or role suggests that the address means it. */
function unservedLike(cluster: Cluster, { program, port }: Connection, name: string): Workload | undefined {
  const isMeant = ({ container: { name: own, image = '', ports = [] } }: Program): boolean =>
    [own, /([^/:@]+)([:@][^/]*)?$/.exec(image)?.[1] ?? ''].some((one) => isSimilar(name, one)) ||
    (DATABASE_PORTS.includes(port!) && ports.some(({ containerPort }) => containerPort === port));
  return workloadsIn(cluster)
    .filter((one) => one !== program.workload && one.services.length === 0 && one.spec.restartPolicy !== 'Never')
    .find((one) => isSimilar(name, one.name) || serversOf(cluster, one).some(isMeant));
}

const siblingAt = (cluster: Cluster, { program, host, service }: Connection): Program | undefined =>
  programsOf(cluster, program.workload).find((one) => !service && one !== program && one.container.name === host);

/** The fix changes all such addresses of the container, because whoever wrote one has usually written the others. */
function containerName(cluster: Cluster, connection: Connection): AddressMistake {
  const same = connectionsIn(cluster).filter(
    (one) =>
      one.program === connection.program &&
      one.source &&
      (one.isClear || one === connection) &&
      siblingAt(cluster, one),
  );
  const [first, ...more] = same.map(({ side }) => replace(side, side.value!, 'localhost'));
  const values = { from: listText(same.map(({ host }) => host)), to: 'localhost' };
  return {
    rule: 'host',
    variant: 'sibling',
    sides: [connection.side, siblingAt(cluster, connection)!.at('name')],
    fixes: present(first && { ...along(first, ...more), values }),
  };
}

function unknownHost(cluster: Cluster, connection: Connection): AddressMistake | undefined {
  const { host, side, program } = connection;
  const { workload } = program;
  if (isOwnName(workload, host)) return undefined;
  if (siblingAt(cluster, connection)) return containerName(cluster, connection);
  const labels = host.replace(CLUSTER_SUFFIX, '').split('.');
  const pod = labels.length > 1 && /-\d+$/.test(labels[0]) ? `${labels.shift()}.` : '';
  const [name, namespace, extra] = labels;
  const services = cluster.own('Service');
  const isInCluster =
    !namespace ||
    CLUSTER_SUFFIX.test(host) ||
    (!extra && (namespace === 'default' || services.some(({ metadata }) => metadata.namespace === namespace)));
  const isKnown = /^(kubernetes|kube-dns)$/.test(name);
  if (!isInCluster || isKnown || cluster.rejected('Service').length > 0) return undefined;
  if (cluster.isOperated(name)) return connectionSymptom(cluster, connection) && { rule: 'host', sides: [side] };
  const here = namespace ?? workload.namespace;
  const same = cluster.get('Service', here, name) ?? services.find(({ metadata }) => metadata.name === name);
  if (pod && same?.metadata.namespace === here) return undefined;
  const namesake = workloadsIn(cluster).find(
    (one) => one !== workload && one.namespace === here && [name, name.replace(/-\d+$/, '')].includes(one.name),
  );
  const near = services.filter((one) => one.metadata.namespace === here && (pod || !workload.services.includes(one)));
  const meant =
    same ??
    namesake?.services[0] ??
    near.find(({ metadata }) => isSimilar(name, metadata.name!, true)) ??
    near.find(({ metadata }) => isSimilar(name, metadata.name!)) ??
    near.find((one) => selectedBy(cluster, one).some(({ spec }) => spec.containers[0].image?.split(':')[0] === name)) ??
    (namespace ? undefined : serviceByUse(cluster, connection));
  if (!meant) {
    const unserved = namesake ?? unservedLike(cluster, connection, name);
    return {
      rule: 'host',
      variant: namesake ? 'workload' : unserved && 'unserved',
      sides: present(side, unserved && at(unserved.object, 'metadata.name')),
    };
  }
  const isElsewhere = same && same.metadata.namespace !== here;
  const other = at(meant, isElsewhere ? 'metadata.namespace' : 'metadata.name');
  const address =
    pod + (CLUSTER_SUFFIX.test(host) ? `${hostOf(meant, '')}.svc.cluster.local` : hostOf(meant, workload.namespace));
  // A file that names no namespace puts both the Service and its workload in `default`.
  const strays = isElsewhere && meant.metadata.namespace === 'default' ? selectedBy(cluster, meant) : [];
  const fixes = present(
    connection.source && replace(side, side.value!, address),
    !same && change(other, name),
    strays.length > 0 && along(moveInto(meant, here), ...strays.map(({ object }) => moveInto(object, here))),
  );
  return {
    rule: 'host',
    variant: isElsewhere ? 'namespace' : same ? 'suffix' : 'similar',
    values: { namespace: here, address },
    sides: [side, other],
    fixes,
  };
}

function localhost(cluster: Cluster, connection: Connection): AddressMistake | undefined {
  const { program, port, side } = connection;
  const own = [
    ...declaredPorts(program.container),
    ...configuredPorts(program.settings),
    ...(program.isReal ? program.listening : []),
  ];
  const isServed = serversOf(cluster, program.workload).some((one) =>
    one === program ? own.includes(port!) : !port || mayListen(one, port),
  );
  if (isServed || program.workload.spec.hostNetwork) return undefined;
  const meant = serviceByUse(cluster, connection);
  const fixes = present(meant && replace(side, side.value!, meant.metadata.name!));
  return {
    rule: 'localhost',
    variant: meant && 'service',
    sides: present(side, meant && at(meant, 'metadata.name')),
    fixes,
  };
}

function wrongPort(
  cluster: Cluster,
  { service, port, side, portSide, program, source }: Connection,
): AddressMistake | undefined {
  const [ports, isHeadless] = [portsOf(service!), service!.spec?.clusterIP === 'None'];
  if (!port || ports.length === 0 || service!.spec.externalName) return undefined;
  const servers = selectedBy(cluster, service!).flatMap((one) => serversOf(cluster, one));
  const index = ports.findIndex(({ targetPort, nodePort }) => targetPort === port || nodePort === port);
  const isMapped = ports.some((one) => one.port === port && one.targetPort !== port);
  const isListed = ports.some((one) => one.port === port);
  // A headless Service's name leads straight to the pods, so only their ports count.
  const mayAnswer = servers.length === 0 || servers.some((one) => mayListen(one, port));
  if (isHeadless ? mayAnswer || (isListed && !isMapped) : isListed) return undefined;
  const inPort = (field: string) => at(service!, `spec.ports.${Math.max(0, index)}.${field}`);
  const meant = ports[Math.max(0, index)];
  const right = isHeadless ? servers.flatMap(openPortsOf)[0].port : meant.port;
  const written = [`${side.value}:${port}`, `${side.value} ${port}`].find((text) =>
    [program.container.command, program.container.args, program.settings.map(({ value }) => value)]
      .join()
      .includes(text),
  );
  const own = portSide
    ? replace(portSide, String(port), String(right))
    : replace(side, written ?? side.value!, written?.replace(/\d+$/, String(right)) ?? `${side.value}:${right}`);
  return {
    rule: 'addressPort',
    variant: isMapped ? 'headless' : index < 0 ? undefined : meant.nodePort === port ? 'nodePort' : 'target',
    values: { port, ports: isMapped ? right : listText(ports.map((one) => one.port)) },
    sides: [
      portSide ?? { ...side, value: written ?? side.value },
      isMapped ? at(service!, 'spec.clusterIP') : inPort('port'),
    ],
    fixes: present(
      source && own,
      !isHeadless &&
        meant.nodePort !== port &&
        along(change(inPort('port'), port), set(inPort('targetPort'), meant.targetPort ?? meant.port)),
    ),
  };
}

export function* addresses(cluster: Cluster): Generator<Mistake> {
  for (const connection of connectionsIn(cluster)) {
    const { program, service, host, source, side, isClear, call } = connection;
    const values = {
      source: source === 'args' ? fieldName(side) : source || program.container.image,
      host,
      name: program.workload.name,
    };
    if (connection.isForBrowser) {
      if (service ?? CLUSTER_SUFFIX.test(host))
        yield {
          rule: 'browser',
          variant: service && 'service',
          values,
          sides: present(side, service && at(service, 'metadata.name')),
          assumes: 'browser',
        };
      continue;
    }
    const evidence = evidenceOf(cluster, connection);
    // Without a setting, a guess comes from a Secret, and a declared call from a behavior.
    if (call?.outcome === 'ok' || (!source && !program.isReal)) continue;
    const cause = service
      ? wrongPort(cluster, connection)
      : host === 'localhost'
        ? localhost(cluster, connection)
        : unknownHost(cluster, connection);
    const isTwoSided = cause?.sides.length === 2;
    const isLikely = isClear
      ? isTwoSided || cluster.source.files
      : service
        ? !program.workload.services.includes(service)
        : isTwoSided && cause.variant === 'namespace';
    if (!cause || !(isLikely || (evidence.symptom && (source || isTwoSided)))) continue;
    const mayBeElsewhere = cause.rule === 'host' && !isTwoSided && cluster.source.files;
    const assumes = mayBeElsewhere ? (evidence.assumes ? 'completeCall' : 'complete') : evidence.assumes;
    // No reading records a call to localhost, so the only sign is that the program's own requests fail.
    const own =
      cause.rule === 'localhost' &&
      program.isReal &&
      program.workload.services.map((one) => serviceSymptom(cluster, one)).find(Boolean);
    yield {
      ...(cause.rule === 'addressPort' && { causes: ['servicePort', 'targetPort', 'dependency'] }),
      ...cause,
      ...evidence,
      ...(own && !evidence.symptom && { symptom: own }),
      assumes,
      isNote: Boolean(mayBeElsewhere) && !evidence.symptom,
      values: { ...values, ...cause.values },
    };
  }
}

/** A StatefulSet's pods get DNS names only under the Service that `serviceName` names. */
export function* serviceNames(cluster: Cluster): Generator<Mistake> {
  for (const { object, name, namespace, services } of workloadsIn(cluster)) {
    if (object.kind !== 'StatefulSet') continue;
    const side = at(object, 'spec.serviceName');
    const uses = connectionsIn(cluster).filter(
      ({ host, service }) =>
        host.replace(/-\d+\..*/, '-N') === `${name}-N` && service?.metadata.namespace === namespace,
    );
    const use = uses.find(({ service }) => service!.metadata.name !== side.value);
    const isGoverned = services.some(({ metadata, spec }) => metadata.name === side.value && spec.clusterIP === 'None');
    const meant =
      use?.service ?? (isGoverned || !side.value ? undefined : services.find(({ spec }) => spec.clusterIP === 'None'));
    if (!meant) continue;
    const other = meant.metadata.name!;
    const fix =
      use && isGoverned
        ? replace(use.side, use.host, use.host.replace(`.${other}`, `.${side.value}`))
        : change(side, other);
    const evidence = use && evidenceOf(cluster, use);
    const values = { host: use?.host ?? `${name}-0.${other}`, first: side.value || '""' };
    yield {
      rule: 'serviceName',
      values,
      sides: present(side, at(meant, 'metadata.name'), use?.side),
      ...evidence,
      assumes: use ? undefined : 'podNames',
      fixes: [fix],
    };
  }
}

export function* ordinals(cluster: Cluster): Generator<Mistake> {
  for (const connection of connectionsIn(cluster)) {
    const { host, service, side, program, call } = connection;
    const [, name = '', ordinal] = /^([\w-]+)-(\d+)\./.exec(host) ?? [];
    const owner = call?.outcome === 'no-name' && cluster.get('StatefulSet', service?.metadata.namespace, name);
    if (!owner || owner.spec.ordinals || owner.spec.replicas === 0 || Number(ordinal) < owner.spec.replicas) continue;
    const replicas = at(owner, 'spec.replicas');
    yield {
      rule: 'host',
      variant: 'ordinal',
      values: { host, name: program.workload.name },
      sides: [side, replicas],
      ...evidenceOf(cluster, connection),
      fixes: [replace(side, host, host.replace(/\d+\./, '0.')), set(replicas, Number(ordinal) + 1)],
    };
  }
}
