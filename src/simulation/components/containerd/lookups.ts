// Summarizes each pod's DNS lookups for observers. Nothing in the simulation depends on it.
import type { Lookup, LookupsReading } from '../../../protocol/insides/lookups.ts';
import type { LookupNote } from '../../contracts/lookup-note.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

const REFRESH_US = 4_000_000;
const MAX_HOSTS = 16;
/** All pods count in the same windows, so that their rates add up to the users' rate. */
const WINDOW_SECONDS = 2;
/** Lower rates aren't reported, so that an app with a DNS cache adds nothing to the history. */
const LEAST_PER_SECOND = 3;

interface Host {
  readonly reported: Lookup;
  /** The number of the current window, and the lookups in it. */
  readonly window: number;
  readonly count: number;
}

const hostsByPod = new WeakMap<ContainerRecord['sandbox'], Map<string, Host>>();

const isSame = (a: Lookup, b: Lookup): boolean =>
  a.perSecond === b.perSecond &&
  a.tries.length === b.tries.length &&
  a.tries.every(
    ({ name, code, found }, at) =>
      name === b.tries[at]!.name && code === b.tries[at]!.code && found === b.tries[at]!.found,
  );

function rateOf(host: Host | undefined, window: number): number | undefined {
  if (host?.window === window) return host.reported.perSecond;
  const rate = host?.window === window - 1 ? host.count / WINDOW_SECONDS : 0;
  return rate >= LEAST_PER_SECOND ? rate : undefined;
}

/** Tells observers about `count` equal lookups in a container, unless they repeat what was last reported. */
export function reportLookup(
  { kernel, nowUs }: Runtime,
  { sandbox, status }: ContainerRecord,
  note: LookupNote & Pick<Lookup, 'isCommand'>,
  count = 1,
): void {
  const hosts = hostsByPod.get(sandbox) ?? hostsByPod.set(sandbox, new Map()).get(sandbox)!;
  const key = `${note.isCommand} ${note.host}`;
  const before = hosts.get(key);
  const window = Math.floor(nowUs / (WINDOW_SECONDS * 1_000_000));
  const lookup = { ...note, atUs: nowUs, perSecond: rateOf(before, window) };
  const lastsUs = lookup.perSecond ? REFRESH_US : note.isCommand ? 0 : Infinity;
  const isKnown = before !== undefined && isSame(before.reported, lookup) && nowUs - before.reported.atUs < lastsUs;
  hosts.delete(key);
  hosts.set(key, {
    reported: isKnown ? before.reported : lookup,
    window,
    count: count + (before?.window === window ? before.count : 0),
  });
  if (isKnown) return;
  if (hosts.size > MAX_HOSTS) hosts.delete(hosts.keys().next().value!);
  kernel.actor.report((): LookupsReading => ({
    type: 'lookups',
    about: `pods/${sandbox.status.podNamespace}/${sandbox.status.podName}`,
    uid: status.podUid,
    part: '@lookups',
    lookups: [...hosts.values()].map(({ reported }) => reported),
  }));
}
