import { formatDuration, translate, type Language } from '../../i18n/index.ts';
import { compact } from '../document/model.ts';
import type { StatusFacts } from './facts.ts';
import type { Recovery } from './recovery.ts';
import { listOf, secondsSince } from './timeline.ts';

/** This run's failed requests. In an attempt to lose none, those during the preparation count too. */
export const failedIn = ({ failedRequests }: Recovery, { retry }: StatusFacts): number | undefined =>
  failedRequests === undefined ? undefined : failedRequests + (retry?.failedPreparing ?? 0);

export const isPoweredOff = ({ cause }: Recovery): boolean => cause === 'off' || cause === 'shutdown';

/** Whether a node without pods lost only a request that was sent just before its power failed. */
const lostOneInTransit = ({ cause, evicted, failedRequests, failingUs = Infinity, startUs }: Recovery): boolean =>
  cause === 'off' && evicted === 0 && failedRequests === 1 && failingUs <= startUs;

/** What came of a node's failure, the most important sentence first. */
export function endingSentences(recovery: Recovery, facts: StatusFacts, language: Language): string[] {
  const t = translate('status', language);
  const { node, startUs, readyUs, unreplaced } = recovery;
  const { retry } = facts;
  const count = failedIn(recovery, facts);
  const requests = count !== undefined && (count > 0 ? t('ending.failed', { count }) : t('ending.noneFailed'));
  if (unreplaced.length > 0) return compact(...unreplacedSentences(recovery, facts, language), requests);
  return compact<string>(
    retry && count === 0 && isPoweredOff(recovery) ? t('ending.solved') : requests,
    readyUs === undefined
      ? t('ending.nothingToReplace', { node })
      : t('ending.recovered', { node, duration: formatDuration(secondsSince(readyUs, startUs) * 1_000_000, language) }),
    lostOneInTransit(recovery) && t('ending.inTransit'),
    requests !== false && retry && t('ending.lastTime', { count: retry.failed }),
  );
}

function unreplacedSentences({ node, unreplaced }: Recovery, facts: StatusFacts, language: Language): string[] {
  const t = translate('status', language);
  const about = (pods: typeof unreplaced) => ({
    node,
    count: pods.length,
    names: facts.hidesPodNames ? t('ending.unnamed', { count: pods.length }) : listOf(pods.map(({ name }) => name)),
  });
  const stateful = unreplaced.filter(({ isStateful }) => isStateful);
  const bare = unreplaced.filter(({ isStateful }) => !isStateful);
  return compact<string>(
    t('ending.unreplaced', about(unreplaced)),
    bare.length > 0 && t('ending.bare', about(bare)),
    stateful.length > 0 && t('ending.stateful', about(stateful)),
  );
}
