// Counts the users' requests during each action.
import type { TallyRecord } from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import type { Action } from './action.ts';
import type { Ledger } from './ledger.ts';

/** A request counts as failed ten seconds after it was sent, and requests are counted once a second. */
const TIMEOUT_US = 11_000_000;
/** After this long without a failure, the failures have ended. */
const QUIET_US = 2_000_000;

const isHarmful = ({ kind, wasOverloaded }: Action): boolean => /^(node-failure|stop)$/.test(kind) || wasOverloaded;

/** Whether it has done something that can fail a request, such as stopping a Ready pod. */
const isRisky = ({ riskUs }: Action): boolean => riskUs > -Infinity;

/** Whether `other` had its result before a node failed. The node explains the failed requests from then on. */
const isOverBefore = (other: Action, { kind, atUs }: Action): boolean =>
  kind === 'node-failure' && (other.result?.atUs ?? Infinity) <= atUs;

export function countRequests(ledger: Ledger, { atUs, answered, failed, waiting, example }: TallyRecord): void {
  ledger.talliedUs = atUs;
  if (waiting) ledger.unansweredUs = atUs;
  const risky = [...ledger.unclosed].filter(isRisky);
  for (const action of ledger.unclosed) {
    const before = action.requests;
    action.hasRiskySuccessor ||= risky.some(({ id, kind }) => id > action.id && !/^(node-repair|start)$/.test(kind));
    const hasOtherCause = (): boolean =>
      ledger.open((other) => other !== action && isHarmful(other)).length > 0 ||
      action.hasRiskySuccessor ||
      (!isRisky(action) && risky.some((other) => !isOverBefore(other, action))) ||
      // Requests that were failing before the action aren't its effect.
      example.askedUs < action.atUs - QUIET_US / 2;
    action.requests = {
      ...before,
      answered: before.answered + answered,
      failed: before.failed + failed,
      ...(failed > 0 && {
        firstFailedUs: before.firstFailedUs ?? example.askedUs,
        lastFailedUs: atUs,
        isShared: before.isShared || hasOtherCause(),
      }),
    };
  }
}

/** When the requests that the action can have affected have ended, in virtual µs. */
export function requestsEndUs({ talliedUs, unansweredUs }: Ledger, action: Action): number {
  const { kind, atUs, result, requests, riskUs, lastUs } = action;
  if (result?.outcome === 'superseded' || result?.outcome === 'dropped') return 0;
  const { lastFailedUs = -Infinity } = requests;
  if (talliedUs < atUs - QUIET_US) return 0;
  // A request that will time out is slow first. After a fault, requests can go astray for much longer.
  const isAnswered =
    talliedUs >= Math.max(riskUs + QUIET_US, unansweredUs + SECOND_US) && !/^(node-failure|fault)$/.test(kind);
  return Math.max(isAnswered ? 0 : riskUs + TIMEOUT_US, Math.min(lastFailedUs + QUIET_US, lastUs + TIMEOUT_US));
}
