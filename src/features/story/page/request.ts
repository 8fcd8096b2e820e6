import type { FollowedPacket, FollowedRequest, MessageRecord, PacketHop } from '../../../protocol/index.ts';
import { componentOf, type StepSpec, type Facts, type Step } from '../../../app/state/activities/story-steps.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { mainOf, questionOf } from '../../../read-cluster/traced-requests.ts';

/** A request, with what the page knows about the hops on its path. */
export interface RequestPath {
  readonly request: FollowedRequest;
  /** The matching rule, exactly as kube-proxy wrote it. */
  readonly rule: string | undefined;
  /** The Service at the requested address, as `namespace/name`. */
  readonly service: string | undefined;
  /** Whether that Service has the requested port. */
  readonly hasPort: boolean;
  /** Returns the key of the pod with that IP address, if it exists. */
  readonly podAt: (ip: string) => string | undefined;
}

const isUsers = ({ machine }: PacketHop): boolean => machine === 'users';
const isCloud = ({ machine }: PacketHop): boolean => machine === 'cloud';
const ipOf = (address: string): string => address.slice(0, address.lastIndexOf(':'));
const portOf = (address: string): string => address.slice(address.lastIndexOf(':') + 1);
/** Shortens an in-cluster DNS name to its Service name: `web.default.svc.cluster.local` → `web`. */
const shortOf = (name: string): string => name.replace(/\..*\.cluster\.local$/, '');
const isQuestion = ({ asked }: FollowedPacket): boolean => portOf(asked) === '53';

/** `entry` is the hop where a rule matched, or else the first in the cluster. `last` is the last in the cluster. */
export function placesOf({ hops }: FollowedPacket): { entry: PacketHop | undefined; last: PacketHop | undefined } {
  const inside = hops.filter((hop) => !isUsers(hop) && !isCloud(hop));
  return { entry: inside.find(({ rule }) => rule !== undefined) ?? inside[0], last: inside.at(-1) };
}

/** Finds the rule that matched among kube-proxy's rules for the Service, in the format of the tool that lists them. */
export function ruleFor(rules: string, { rule, chosen = '', asked, source }: PacketHop): string | undefined {
  const naming = (address: string) => new RegExp(`(?<![\\d.])${address.replaceAll('.', '\\.')}(?!\\d)`);
  const lines = rules.split('\n').map((line) => line.trim().replace(/ {2,}/g, ' '));
  // In userspace mode, local packets are redirected to the proxy by address and all others by port.
  const redirect = source === ipOf(chosen) ? [] : [new RegExp(`--to-ports ${portOf(chosen)}$`)];
  const patterns =
    rule === 'chosen' ? [...redirect, naming(chosen)] : [/REJECT|DROP|reject-chain|drop-chain/, naming(asked)];
  const at = patterns.map((pattern) => lines.findIndex((line) => pattern.test(line))).find((index) => index >= 0);
  if (at === undefined) return undefined;
  // ipvsadm lists real servers below their virtual address.
  const head = lines[at]!.startsWith('->') && lines.slice(0, at).findLast((line) => /^(TCP|UDP|SCTP) /.test(line));
  return head ? `${head} ${lines[at]}` : lines[at];
}

/** Builds the steps of a request's story. Each uses a message if there was one, or else an event inside a machine. */
export function requestSteps({ request }: RequestPath): readonly Step[] {
  const packet = mainOf(request);
  const { entry, last } = placesOf(packet);
  const steps: Step[] = [];
  const add = (id: string, message: MessageRecord, isWithin = false): void => {
    steps.push(stepOf(id, message, isWithin));
  };
  const [name] = request.packet && request.by.startsWith('pods/') ? request.names.slice(-1) : [];
  if (name?.hops[0]) add('lookup', wire(name, name.hops.find(({ from }) => from !== '') ?? name.hops[0]));
  if (!entry || !last) return [...steps, ...(packet.hops[0] ? [ended(packet, packet.hops[0])] : [])];
  const here = (id: string, hop = entry): void => add(id, within(packet, hop), true);
  begin(request, packet, entry, add);
  const up = packet.hops.find(({ from }) => componentOf(from) === 'kube-proxy');
  if (up) {
    add('up', {
      ...wire(packet, up),
      from: up.from.replace('kube-proxy', 'linux'),
      to: up.from,
      sentUs: entry.atUs,
      receivedUs: up.sentUs,
    });
    add('again', wire(packet, up));
  } else if (entry.rule === 'chosen') {
    here('rule');
    if (packet.outcome === 'open') here('tracked');
  }
  const isElsewhere = last.machine !== entry.machine;
  if (isElsewhere) add('onward', wire(packet, last));
  if (packet.outcome !== 'open') return [...steps, ended(packet, last)];
  here(isElsewhere ? 'there' : 'here', last);
  if (isElsewhere) add('answers', back(packet, last, `${entry.machine}/linux`, entry.doneUs));
  add(...answered(request, packet, entry));
  return steps;
}

type Add = (id: string, message: MessageRecord, isWithin?: boolean) => void;

/** Adds the steps from the client to the machine whose rules route the request. */
function begin({ by }: FollowedRequest, packet: FollowedPacket, entry: PacketHop, add: Add): void {
  const [first] = packet.hops;
  const cloud = packet.hops.find(isCloud);
  if (by === 'users' || by === 'terminal') {
    const arrival = cloud ?? entry;
    add(by === 'users' ? 'asks' : 'sent', wire(packet, arrival));
    if (cloud) add('balanced', wire(packet, entry));
    return;
  }
  add('leaves', within(packet, first!), true);
  if (entry !== first) add('arrives', wire(packet, entry));
}

/** The step in which the client gets the answer. */
function answered({ by }: FollowedRequest, packet: FollowedPacket, entry: PacketHop): Parameters<Add> {
  const id = isQuestion(packet) ? (packet.found?.length ? 'found' : 'unknown') : by === 'users' ? 'back' : 'returns';
  const [first] = packet.hops;
  if (first!.from === '' && first!.machine === entry.machine) return [id, endOf(packet, entry), true];
  const asker = first!.from || `${first!.machine}/linux`;
  return [id, back(packet, entry, asker, packet.askedUs + (packet.tookUs ?? 0))];
}

/** The step that explains why the request failed at this hop. */
function ended(packet: FollowedPacket, hop: PacketHop): Step {
  const stopped = packet.hops.find((one) => one.stopped);
  const refused = packet.hops.find(({ rule }) => rule === 'reject' || rule === 'drop');
  const unrouted = packet.hops.find(({ isUnrouted }) => isUnrouted);
  const id = stopped ? 'stopped' : refused ? 'rejected' : unrouted ? 'unrouted' : (packet.outcome ?? 'timeout');
  const message = endOf(packet, stopped ?? refused ?? unrouted ?? hop);
  return stepOf(id, message, true);
}

/** Maps each step that happens at a pod's interface to the fact that holds the pod's key. */
const interfaces: Readonly<Record<string, string>> = {
  leaves: 'clientPod',
  here: 'podKey',
  there: 'podKey',
  returns: 'clientPod',
  found: 'clientPod',
  unknown: 'clientPod',
  stopped: 'keptKey',
  refused: 'podKey',
};

function stepOf(id: string, message: MessageRecord, isWithin: boolean): Step {
  const atPod = isWithin ? interfaces[id] : undefined;
  const spec: StepSpec = {
    id,
    details: message.id > 0 ? 'request' : 'none',
    ...(isWithin ? { within: id } : {}),
    ...(atPod === undefined ? {} : { atPod }),
  };
  return { spec, message, untilUs: message.receivedUs };
}

const messageOf = ({ protocol, asked }: FollowedPacket, hop: PacketHop): MessageRecord => ({
  id: hop.span,
  cause: 0,
  kind: 'packet',
  from: hop.from || `${hop.machine}/linux`,
  to: `${hop.machine}/linux`,
  method: `${protocol} :${portOf(asked)}`,
  about: '',
  sentUs: hop.sentUs,
  receivedUs: hop.atUs,
  fate: 'delivered',
});

/** The message that carried a packet to a machine. */
const wire = messageOf;
/** A synthetic message for an event inside a machine. */
const within = (packet: FollowedPacket, hop: PacketHop): MessageRecord => ({
  ...messageOf(packet, hop),
  from: `${hop.machine}/linux`,
  sentUs: hop.atUs,
});
const endOf = (packet: FollowedPacket, hop: PacketHop): MessageRecord => {
  const endedUs = Math.max(hop.atUs, packet.askedUs + (packet.tookUs ?? 0));
  return { ...within(packet, hop), sentUs: endedUs, receivedUs: endedUs };
};
const back = (packet: FollowedPacket, hop: PacketHop, to: string, receivedUs = hop.atUs): MessageRecord => ({
  ...messageOf(packet, hop),
  from: `${hop.machine}/linux`,
  to,
  sentUs: Math.min(hop.doneUs ?? receivedUs, receivedUs),
  receivedUs,
});

/** The values for the story's text. */
export function requestFacts({ request, rule, service, hasPort, podAt }: RequestPath): Facts {
  const packet = mainOf(request);
  const { entry, last } = placesOf(packet);
  const isProxied = packet.hops.some(({ from }) => componentOf(from) === 'kube-proxy');
  const isElsewhere = entry !== undefined && last !== undefined && last.machine !== entry.machine;
  const target = last && (last.chosen ?? last.asked);
  const podKey = target && podAt(ipOf(target));
  const pod = podKey && nameIn(podKey);
  const [clientKey, client] = clientOf(request);
  return {
    service: service && nameIn(service),
    serviceKey: service && `services/${service}`,
    client,
    clientKey,
    balancer: packet.hops.find(isCloud)?.asked,
    clientPod: request.by.startsWith('pods/') ? request.by : undefined,
    node: entry?.machine,
    other: isElsewhere ? last.machine : undefined,
    answerer: request.by === 'users' && isElsewhere && !isProxied ? 'linux' : undefined,
    source: entry?.source,
    asked: packet.asked,
    chosen: entry?.chosen,
    rule,
    masquerade: entry?.masquerade && 'yes',
    isProxied: isProxied ? 'yes' : undefined,
    isPortless: service !== undefined && !hasPort ? 'yes' : undefined,
    isNameless: isQuestion(packet) && entry?.rule === undefined ? 'yes' : undefined,
    isDropped: entry?.rule === 'drop' ? 'yes' : undefined,
    pod,
    podKey,
    isMachine: pod === undefined && packet.outcome === 'open' ? 'yes' : undefined,
    port: target && portOf(target),
    status: packet.status,
    totalUs: packet.tookUs,
    ...nameFacts(request, packet),
    ...refusalFacts(packet),
  };
}

/** Returns the client's key and name. Both are undefined for end users. */
function clientOf({ by }: FollowedRequest): readonly [key: string | undefined, name: string | undefined] {
  return by.includes('/') ? [by, nameIn(by)] : [undefined, undefined];
}

/** Which names were looked up: the one that was found, and those that weren't. */
function nameFacts({ names }: FollowedRequest, packet: FollowedPacket): Facts {
  const known = names.find(({ found = [] }) => found.length > 0);
  const resolved = known && questionOf(known);
  const unknown = names.filter(({ found }) => found?.length === 0).map(questionOf);
  const tried = [...new Set(unknown)].filter((name) => name !== resolved);
  return {
    question: isQuestion(packet) ? shortOf(questionOf(packet)) : undefined,
    host: shortOf(resolved ?? questionOf(packet)),
    resolved,
    address: known?.found!.join(', '),
    tried: tried.length > 0 ? tried.join(', ') : undefined,
  };
}

function refusalFacts({ hops }: FollowedPacket): Facts {
  const refusal = hops.find(({ stopped }) => stopped)?.stopped;
  if (!refusal) return {};
  const { direction, pod, policies } = refusal;
  return { kept: nameIn(pod), keptKey: `pods/${pod}`, [direction]: 'yes', policies: policies.join(', ') };
}
