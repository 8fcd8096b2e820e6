// Decides which request the view shows. It changes only when there is news, so that the picture holds still.
import type { FollowedRequest } from '../../../protocol/index.ts';
import { parseTime } from '../../../protocol/time.ts';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { hopsOf, ipOf, mainOf } from '../../../read-cluster/traced-requests.ts';
import type { World } from '../../state/index.ts';
import type { Snapshot } from '../drawing/snapshot.ts';
import { isAboutEndpoints } from './draw-endpoints.ts';
import { isAboutRules } from './draw-proxy.ts';
import { outcomeOf, titleOf } from './requests.ts';

export interface Following {
  /** Undefined while the view shows an overview, such as the ways in to a Service. */
  readonly request: FollowedRequest | undefined;
  /** Whether the user chose what is shown. Then only their next command replaces it. */
  readonly isPinned: boolean;
  /** The recent requests and the subjects when this was decided. */
  readonly recent: readonly FollowedRequest[];
  readonly about: string;
}

/** An example of the users' traffic is replaced after this long, because pods and rules change. */
const EXAMPLE_US = 60_000_000;
/** This many commands within `LOOP_US` come from a shell loop. */
const LOOP_COUNT = 4;
const LOOP_US = 6_000_000;
const USABLE = /^(services|pods|nodes|ingresses|gateways|httproutes|networkpolicies)\/|\/kube-proxy$/;

const isUsers = ({ by }: FollowedRequest): boolean => by === 'users';
const hasFailed = (request: FollowedRequest): boolean => outcomeOf(request).tone === 'bad';
const sourceOf = (request: FollowedRequest): string =>
  isUsers(request)
    ? `${request.service} ${request.packet?.host} ${request.packet?.path}`
    : request.by + titleOf(request);
/** Requests with the same signature tell the same story. */
const signatureOf = (request: FollowedRequest): string => `${sourceOf(request)} ${outcomeOf(request).label}`;

function involves(world: World, request: FollowedRequest, key: string): boolean {
  const hops = hopsOf(request);
  if (key.endsWith('/kube-proxy')) return hops.some(({ machine, rules }) => rules && key === `${machine}/kube-proxy`);
  const { resource, namespace, name } = splitObjectKey(key);
  const service = `${namespace}/${name}`;
  const ip: unknown = world.object(key)?.object['status']?.podIP;
  if (key === request.by || (resource === 'services' && request.service === service)) return true;
  return hops.some(({ machine, rules, route, stopped, allowed = [], asked, chosen = asked }) => {
    if (resource === 'services') return [rules?.service, route?.rules[route.matched]?.service].includes(service);
    if (resource === 'pods') return ipOf(chosen) === ip;
    if (resource === 'nodes') return machine === name;
    if (resource === 'networkpolicies') return [stopped, ...allowed].some((one) => one?.policies.includes(name));
    return route?.kind === (resource === 'ingresses' ? 'Ingress' : 'Gateway');
  });
}

/** The requests that are about the subjects and newer than all of them, in order of preference. */
function candidates(recent: readonly FollowedRequest[], snapshot: Snapshot): FollowedRequest[] {
  const { world, subjects } = snapshot;
  const keys = subjects.filter((key) => USABLE.test(key));
  // The picture of the Service lists its endpoints, or compares the rules of several nodes.
  if (
    isAboutEndpoints(snapshot) ||
    isAboutRules(snapshot) ||
    keys.filter((key) => key.endsWith('/kube-proxy')).length > 1
  )
    return [];
  const createdUs = (key: string): number => parseTime(world.object(key)?.object.metadata.creationTimestamp) || 0;
  const sinceUs = Math.max(0, ...keys.map(createdUs));
  const prefersUsers = subjects.some((key) => key.startsWith('users/'));
  const relevant = recent.filter((request) =>
    keys.length === 0
      ? request.isCommand || isUsers(request)
      : mainOf(request).askedUs >= sinceUs && keys.some((key) => involves(world, request, key)),
  );
  // A command that worked says nothing about why the users' later requests fail.
  const command = relevant.find(({ isCommand }) => isCommand);
  const isOutdated =
    command && !hasFailed(command) && relevant.some((one) => isUsers(one) && hasFailed(one) && one.id > command.id);
  const rank = (request: FollowedRequest): number =>
    request.isCommand ? (prefersUsers || isOutdated ? 2 : -1) : (isUsers(request) ? 1 : 4) - Number(hasFailed(request));
  return relevant.sort((a, b) => rank(a) - rank(b));
}

/** The user's newest command, unless it was already known or only repeats the shown one in a loop. */
function newCommand(before: Following, recent: readonly FollowedRequest[]): FollowedRequest | undefined {
  const commands = recent.filter(({ isCommand }) => isCommand);
  const [newest] = commands;
  if (!newest || before.recent.some(({ id, isCommand }) => isCommand && id >= newest.id)) return undefined;
  const repeats = commands.filter(
    (one) => sourceOf(one) === sourceOf(newest) && mainOf(newest).askedUs - mainOf(one).askedUs < LOOP_US,
  );
  const isSame = before.request && signatureOf(before.request) === signatureOf(newest);
  return isSame && repeats.length >= LOOP_COUNT ? undefined : newest;
}

/** A request of the users that says something new: their traffic started or began to fail, or the shown one is outdated. */
function newExample(before: Following, options: readonly FollowedRequest[], atUs: number): FollowedRequest | undefined {
  const held = before.request!;
  const examples = options.filter(isUsers);
  const isNews = (one: FollowedRequest): boolean => {
    const known = before.recent.find((other) => sourceOf(other) === sourceOf(one));
    return known ? hasFailed(one) && !hasFailed(known) : isUsers(held) ? hasFailed(one) || !hasFailed(held) : true;
  };
  if (!isUsers(held)) return examples.find(isNews);
  const same = examples.find((one) => sourceOf(one) === sourceOf(held));
  const isOutdated = same && (signatureOf(same) !== signatureOf(held) || atUs - mainOf(held).askedUs > EXAMPLE_US);
  return isOutdated ? same : same ? examples.find(isNews) : examples[0];
}

/**
 * `recent` is the topic `recent/US` of the traffic details. With `prefersOverview`, a request is shown only when the user
 * sends or chooses it.
 */
export function follow(
  before: Following | undefined,
  recent: readonly FollowedRequest[],
  snapshot: Snapshot,
  prefersOverview = false,
): Following {
  // Editing a policy or a route brings its overview back, because the shown request is from before the edit.
  const versioned = (key: string): string => `${key}@${snapshot.world.object(key)?.object.metadata.generation}`;
  const about = (prefersOverview ? snapshot.subjects.map(versioned) : snapshot.subjects).join(' ');
  const options = prefersOverview ? [] : candidates(recent, snapshot);
  const showing = (request: FollowedRequest | undefined, isPinned = false): Following => ({
    request,
    isPinned,
    recent,
    about,
  });
  if (!before) return showing(options[0]);
  const command = newCommand(before, recent);
  if (command) return showing(command);
  const held = before.request;
  const { askedUs = 0, tookUs = 0 } = held ? mainOf(held) : {};
  if (about !== before.about || askedUs + tookUs > snapshot.atUs) return showing(options[0]);
  if (!held) return before.isPinned ? showing(undefined, true) : showing(options[0]);
  const example = before.isPinned ? undefined : newExample(before, options, snapshot.atUs);
  if (example) return showing(example);
  // A lookup can still be followed by a connection, and a packet by its response.
  const latest = recent.find(({ id }) => id === held.id) ?? held;
  const isSettled = held.packet?.outcome !== undefined || JSON.stringify(latest) === JSON.stringify(held);
  return showing(isSettled ? held : latest, before.isPinned);
}
