import type { FollowedRequest, Question, SchedulingDecision as Decision, SpanRecord } from '../../../protocol/index.ts';
import { detailsOf, type Store, type StoryRef } from '../../../app/state/index.ts';
import { parseTime, SECOND_US } from '../../../protocol/time.ts';
import { portsOf } from '../../../read-cluster/endpoints.ts';
import { conditionOf } from '../../../read-cluster/objects.ts';
import { mainOf } from '../../../read-cluster/traced-requests.ts';
import { firstChoice, takeover } from './leader.ts';
import { placesOf, ruleFor, type RequestPath } from './request.ts';
import { isMessage } from '../../../app/state/activities/story-steps.ts';
import { buildStory, buildRequestStory, type LoadedStory } from './build.ts';

/** The spans of a story, oldest first, and the scheduler's decision. */
interface History {
  readonly spans: readonly SpanRecord[];
  readonly decision?: Decision | undefined;
}

type Loader = (store: Store, about: string, signal: AbortSignal) => Promise<History>;
type Session = Store['session'];
type Asked = Extract<Question, { about: 'said' | 'done' }>;

/** An object has started within this time of its creation, including image pulls. */
const STARTUP_US = 120_000_000;
/** Timestamps are whole seconds, and the status is written a moment later. */
const WRITTEN_US = 2_000_000;
/** The margins before a node's last heartbeat and after it was marked NotReady. */
const BEFORE_US = 30_000_000;
const AFTER_US = 900_000_000;
/** The Deployment controller reacts to a change within this time. */
const REACTION_US = 500_000;
/** A leader renews its Lease, and a new leader starts working, within this time. */
const RENEWAL_US = 5_000_000;

const NOTHING: History = { spans: [] };

/** The messages about an object since its creation. If they are no longer stored, a second simulation replays them. */
const podCreation: Loader = (store, key, signal) => {
  const record = store.world.object(key);
  const createdUs = parseTime(record?.object.metadata.creationTimestamp);
  const readyUs = parseTime(record && conditionOf(record, 'Ready')?.lastTransitionTime);
  const startedUs = Math.min(createdUs + STARTUP_US, Number.isNaN(readyUs) ? Infinity : readyUs + WRITTEN_US);
  return loadHistory(store, { about: 'said', object: key }, startedUs, signal);
};

/** The node's most recent failure, from its last heartbeat on. */
const loss: Loader = async (store, node, signal) => {
  const given = store.marks.about(node).findLast(({ method }) => method === 'nodelifecycle.unknown');
  if (!given) return NOTHING;
  const fromUs = given.atUs - Number(given.params['seconds']) * SECOND_US - BEFORE_US;
  return done(store, { fromUs, toUs: given.atUs + AFTER_US }, signal);
};

/** The Deployment's most recent rollout. */
const rollout: Loader = async (store, deployment, signal) => {
  const begun = store.marks.about(deployment).findLast(({ method }) => method === 'deployment.created-replicaset');
  return begun ? done(store, { fromUs: begun.atUs - REACTION_US, toUs: begun.atUs + AFTER_US }, signal) : NOTHING;
};

/** The time from the old leader's last renewal on, and the pod that waited for the new leader. */
const leader: Loader = async (store, lease, signal) => {
  const took = takeover(store.marks.about(lease));
  if (!took) return NOTHING;
  const toUs = took.atUs + STARTUP_US;
  const pod = firstChoice(took, store.marks.between(took.atUs, took.atUs + RENEWAL_US))?.about;
  const fromUs = took.atUs - Number(took.params['seconds']) * SECOND_US - RENEWAL_US;
  return done(store, { fromUs, toUs, whole: pod === undefined ? [lease] : [lease, pod] }, signal);
};

/** The time since a node joined. */
const arrival: Loader = async (store, node, signal) => {
  const createdUs = parseTime(store.world.object(node)?.object.metadata.creationTimestamp);
  if (!(createdUs >= 0)) return NOTHING;
  return done(
    store,
    { fromUs: Math.max(0, createdUs - SECOND_US), toUs: createdUs + STARTUP_US, whole: [node] },
    signal,
  );
};

/** By story. */
const loaders: Readonly<Record<string, Loader>> = {
  arrival,
  birth: podCreation,
  choice: podCreation,
  loss,
  rollout,
  leader,
};

/** Loads a story's history and finds its steps. */
export async function loadStory(store: Store, ref: StoryRef, signal: AbortSignal): Promise<LoadedStory> {
  if (ref.id === 'request') return buildRequestStory(ref, await pathOf(store, ref.about));
  const load = loaders[ref.id];
  // A slide from a newer version may name a story that this one doesn't have.
  if (!load) throw new RangeError(ref.id);
  const { spans, decision } = await load(store, ref.about, signal);
  return buildStory(ref, spans, decision);
}

/** `about` is `packet/ID`, or a Service's key for its latest request, preferably an answered one that crossed nodes. */
async function pathOf({ session, world }: Store, about: string): Promise<RequestPath | undefined> {
  const requests = await detailsOf(session, 'traffic', 'users/traffic', about as `packet/${string}`);
  const request = requests && pickRequest(requests);
  if (!request) return undefined;
  const packet = mainOf(request);
  const { entry } = placesOf(packet);
  const service = request.service ?? serviceAt(world, entry?.asked ?? packet.asked);
  const rules =
    entry?.rule && service ? await detailsOf(session, 'kube-proxy', `${entry.machine}/kube-proxy`, service) : null;
  return {
    request,
    service,
    hasPort: portsOf(world.object(`services/${service}`)).some(({ port, nodePort }) =>
      [port, nodePort].includes(Number((entry ?? packet).asked.split(':')[1])),
    ),
    rule: rules && entry ? ruleFor(rules, entry) : undefined,
    podAt: (ip) => world.byResource.keys('pods').find((key) => hasAddress(world, key, ip)),
  };
}

const isAnswered = (request: FollowedRequest): boolean => mainOf(request).outcome === 'open';

const isOver = (request: FollowedRequest): boolean => mainOf(request).tookUs !== undefined;

function pickRequest(requests: readonly FollowedRequest[]): FollowedRequest | undefined {
  const answered = requests.filter(isAnswered);
  return (
    answered.find((request) => mainOf(request).hops.length > 1) ?? answered[0] ?? requests.find(isOver) ?? requests[0]
  );
}

type World = Store['world'];

/** Excludes `hostNetwork` pods, which use the node's address and have no interface of their own. */
function hasAddress(world: World, key: string, ip: string): boolean {
  const object = world.object(key)?.object;
  return object?.['status']?.podIP === ip && object['spec']?.hostNetwork !== true;
}

/** Returns the Service (`namespace/name`) whose cluster IP, load balancer IP or node port matches the address. */
function serviceAt(world: World, asked: string): string | undefined {
  const [ip, port] = asked.split(':');
  const key = world.byResource.keys('services').find((one) => {
    const object = world.object(one)?.object;
    const balancers = (object?.['status']?.loadBalancer?.ingress ?? []) as readonly { readonly ip?: string }[];
    return (
      object?.['spec']?.clusterIP === ip ||
      balancers.some((balancer) => balancer.ip === ip) ||
      portsOf(world.object(one)).some(({ nodePort }) => nodePort === Number(port))
    );
  });
  return key?.slice(key.indexOf('/') + 1);
}

const done = (store: Store, asked: Omit<Extract<Asked, { about: 'done' }>, 'about'>, signal: AbortSignal) =>
  loadHistory(store, { about: 'done', ...asked }, asked.toUs, signal);

async function loadHistory(store: Store, asked: Asked, untilUs: number, signal: AbortSignal): Promise<History> {
  const { remembered, ...memory } = await ask(store.session, asked);
  if (remembered) return memory;
  return Number.isNaN(untilUs) || store.session.isServed ? NOTHING : replayed(store, asked, untilUs, signal);
}

async function ask(session: Session, asked: Asked): Promise<History & { readonly remembered: boolean }> {
  const { spans, remembered } = await session.ask(asked);
  const binding = spans.filter(isMessage).find(({ method }) => method === 'create pods/binding');
  if (asked.about !== 'said' || !binding) return { spans, remembered };
  const pod = binding.about.slice(binding.about.indexOf('/') + 1) as `${string}/${string}`;
  const decision = await detailsOf(session, 'kube-scheduler', binding.from, pod);
  return { spans, remembered, decision: decision ?? undefined };
}

async function replayed(store: Store, asked: Asked, untilUs: number, signal: AbortSignal): Promise<History> {
  const { seed, naming, revision, topology, commands } = store.session.file;
  const playheadUs = Math.min(untilUs, store.playback.getState().nowUs);
  const again = store.sibling();
  try {
    const ready = new Promise<void>((resolve, reject) => {
      again.playback.subscribe((state) => state.ready && resolve());
      signal.addEventListener('abort', () => reject(signal.reason as Error));
    });
    again.session.start(
      {
        version: 1,
        seed,
        naming,
        revision,
        topology,
        commands: commands.filter(({ atUs }) => atUs <= playheadUs),
        playheadUs,
      },
      { paused: true },
    );
    await ready;
    const { remembered, ...memory } = await ask(again.session, asked);
    return remembered ? memory : NOTHING;
  } finally {
    again.session.close();
  }
}
