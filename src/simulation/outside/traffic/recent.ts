import type { FollowedPacket, FollowedRequest } from '../../../protocol/insides/packets.ts';

const MAX_COMMANDS = 8;
const MAX_STREAMS = 12;
const MAX_PODS = 6;
/** A stream is represented by a failed request for this long after it ended. */
const FAILING_US = 5_000_000;
/** A path that a later request has found was only missing before its rule was added. */
const NOT_FOUND = 404;
/** A stream or a pod that has been quiet for this long is left out. */
const QUIET_US = 15_000_000;

const lastOf = ({ packet, names }: FollowedRequest): FollowedPacket => packet ?? names.at(-1)!;
const endOf = ({ askedUs, tookUs = Infinity }: FollowedPacket): number => askedUs + tookUs;
const hasFailed = ({ outcome, status = 0 }: FollowedPacket): boolean => outcome !== 'open' || status >= 400;
const callsOn = ({ hops }: FollowedPacket): boolean => hops.at(-1)?.onward !== undefined;
const hasStarted = ({ names, packet }: FollowedRequest, atUs: number): boolean => (names[0] ?? packet).askedUs <= atUs;

/** Selects the requests for the topic `recent/US` of `TrafficDetails`. `all` is newest first. */
export function recentRequests(all: readonly FollowedRequest[], atUs: number): FollowedRequest[] {
  const commands: FollowedRequest[] = [];
  const streams = new Map<string, FollowedRequest>();
  const pods = new Map<string, FollowedRequest>();
  for (const request of all) {
    if (request.isOnward || !hasStarted(request, atUs)) continue;
    if (request.isCommand) commands.push(request);
    const packet = lastOf(request);
    const ageUs = atUs - endOf(packet);
    if (request.isCommand || ageUs < 0 || ageUs > QUIET_US) continue;
    const examples = request.by === 'users' ? streams : pods;
    const key = request.by === 'users' ? `${request.service} ${packet.host} ${packet.path}` : request.by;
    const known = examples.get(key);
    const mayRecur = ageUs < FAILING_US && hasFailed(packet) && packet.status !== NOT_FOUND;
    // A server that reuses its connections calls others for only some requests, and those show the whole path.
    const showsMore = known && ageUs < FAILING_US && !hasFailed(packet) && callsOn(packet) && !callsOn(lastOf(known));
    if (!known || ((mayRecur || showsMore) && !hasFailed(lastOf(known)))) examples.set(key, request);
  }
  return [
    ...commands.slice(0, MAX_COMMANDS),
    ...[...streams.values()].slice(0, MAX_STREAMS),
    ...[...pods.values()].slice(0, MAX_PODS),
  ].map((request) => requestAt(request, atUs));
}

/** Copies a request without what happened to it after `atUs`. */
function requestAt({ names, packet, ...rest }: FollowedRequest, atUs: number): FollowedRequest {
  return {
    ...rest,
    names: names.filter(({ askedUs }) => askedUs <= atUs).map((name) => packetAt(name, atUs)),
    ...(packet && packet.askedUs <= atUs ? { packet: packetAt(packet, atUs) } : {}),
  };
}

function packetAt(packet: FollowedPacket, atUs: number): FollowedPacket {
  const { tookUs: _took, outcome: _outcome, status: _status, found: _found, ...sent } = packet;
  const hops = packet.hops
    .filter((hop) => hop.atUs <= atUs)
    .map(({ onward = [], ...hop }) => ({
      ...hop,
      onward: onward.filter((next) => hasStarted(next, atUs)).map((next) => requestAt(next, atUs)),
    }));
  return { ...(endOf(packet) <= atUs ? packet : sent), hops };
}
