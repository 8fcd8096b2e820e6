import type { SessionFile, Topology } from '../../../protocol/index.ts';
import type { LinkRoute } from '../../feature-api/feature.ts';
import { contributions } from '../../feature-api/index.ts';
import type { Asked } from '../../state/session/link-request.ts';
import { lazyAction } from '../../ui/lazy.tsx';

const clusterOf = lazyAction(() => import('./cluster.ts').then((module) => module.clusterOf), { skipsText: true });
const showTime = lazyAction(() => import('./arrival.ts').then((module) => module.showTime), { skipsText: true });
const offerReplay = lazyAction(() => import('./arrival.ts').then((module) => module.offerReplay), { skipsText: true });
const openChallenge = lazyAction(() => import('./arrival.ts').then((module) => module.openChallenge), {
  skipsText: true,
});

const routeOf = (link: Asked): LinkRoute | undefined => contributions('links').findLast(({ matches }) => matches(link));

/**
 * Returns the session that a link names, such as `#start=ha` or `#lesson=pod-dies`. If there is none, shows a notice
 * and returns undefined. Also returns undefined for a link that contains its session, which the store reads itself.
 */
export async function sessionOf(opens: string): Promise<SessionFile | undefined> {
  if (opens === '' || /^#[sz]=/.test(opens)) return undefined;
  return (routeOf({ opens })?.sessionOf ?? clusterOf)(opens);
}

export async function admitsSession(session: SessionFile): Promise<boolean> {
  for (const admits of contributions('admitsSession')) if (!(await admits(session))) return false;
  return true;
}

/** Handles the rest of a link once its session has loaded. `before` is the cluster that was open until then. */
export async function arrive(link: Asked, before: Topology | null): Promise<void> {
  const hasChosenTime = await routeOf(link)?.arrive?.(link, before);
  if (link.at !== undefined && !(hasChosenTime && typeof link.at === 'number')) await showTime(link, before);
  if (link.challenge) await openChallenge(link.challenge, before);
  if (link.offersReplay) await offerReplay(before);
}
