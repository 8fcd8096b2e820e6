import { useEffect, useState } from 'react';
import { replaceAddress } from '../../../../app/shell/history/address.ts';
import { leaveGuard, type LeaveGuard } from '../../../../app/shell/history/browser-history.ts';
import { openAddress } from '../../../../app/shell/links/open-address.ts';
import { store } from '../../../../app/state/index.ts';
import { askedBy } from '../../../../app/state/session/link-request.ts';
import { showLesson } from '../open/activity.ts';
import { ATTEMPT_PART } from '../open/place-parts.ts';
import { show } from './open.ts';
import type { AttemptController } from './attempt-controller.ts';
import { shownRun } from './shown.ts';

/** Whether leaving needs the user's consent. */
export const isRunning = (run: AttemptController): boolean => run.phase === 'work' && run.now.practiced === undefined;

/**
 * Holds back a link, a lesson file or the browser's Back button during an attempt. Returns the way to go on, for the
 * caller to ask about, and a setter with which the caller can ask about its own ways out.
 */
export function useLeaveGuard(run: AttemptController) {
  const [pending, setPending] = useState<{ readonly proceed: () => void }>();
  useEffect(() => {
    const request = (open: () => void): void => {
      const proceed = (): void => (show(undefined), open());
      if (isRunning(run)) setPending({ proceed });
      else proceed();
    };
    const onLink = (event: Event): void => {
      const { hash, pathname, search } = location;
      if (shownRun.getState() !== run || askedBy(hash).opens === '') return;
      event.stopImmediatePropagation();
      replaceAddress(pathname + search);
      request(() => void openAddress('hashchange', hash));
    };
    const { activity } = store();
    const stop = activity.state.subscribe(({ lesson }) => {
      if (lesson === undefined || shownRun.getState() !== run) return;
      activity.endLesson();
      request(() => showLesson(lesson));
    });
    // A capturing listener comes before the page's own.
    addEventListener('hashchange', onLink, true);
    return () => (stop(), removeEventListener('hashchange', onLink, true));
  }, [run]);
  useEffect(() => {
    let isConfirmed = false;
    const holds: LeaveGuard = ({ open }, goOn) => {
      if (isConfirmed || open[ATTEMPT_PART] === run.key || !isRunning(run)) return false;
      // Back also closes the question.
      setPending((asked) => (asked ? undefined : { proceed: () => ((isConfirmed = true), goOn()) }));
      return true;
    };
    leaveGuard.setState({ holds });
    return () => leaveGuard.setState({}, true);
  }, [run]);
  return [pending, setPending] as const;
}
