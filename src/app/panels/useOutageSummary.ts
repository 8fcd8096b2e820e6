import { useStore } from 'zustand';
import { useTexts } from '../i18n/index.ts';
import { outagesOf } from '../stage/failures/outage.ts';
import { processName } from '../stage/failures/stopped.ts';
import { store, useConcealed, viewUs } from '../state/index.ts';
import { unreachableIn } from './kubectl-errors.ts';

/**
 * Says that a command failed for lack of the API server or etcd, and what to do about it now. Undefined for any other
 * error, and in a challenge, where reading the error is the task.
 */
export function useOutageSummary(stderr: string): string | undefined {
  const { t } = useTexts('notices');
  const { world, playback } = store();
  const isConcealed = useConcealed();
  const cause = isConcealed ? undefined : unreachableIn(stderr);
  const remedy = useStore(playback, (state) => {
    if (!cause) return undefined;
    const outage = outagesOf(world, viewUs(state), { renewDeadlineUs: 0 }).find(
      ({ component, next }) => next !== 'spare' && (component === 'kube-apiserver' || component === 'etcd'),
    );
    if (!outage || outage.state === 'restarted') return t('errors.remedy.unknown');
    const names = { name: processName(outage.actor), machine: outage.actor.split('/')[0]! };
    return t(`errors.remedy.${outage.next === 'restart' ? 'restart' : outage.state}`, names);
  });
  return cause && `${t(`errors.unreachable.${cause}`)} ${remedy}`;
}
