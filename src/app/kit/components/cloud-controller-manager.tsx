import { useCallback } from 'react';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { type PlaybackState, useAppStore, viewUs } from '../../state/index.ts';
import { useThrottled } from '../../ui/index.ts';
import type { ComponentDescriptor, NowProps } from './descriptor.ts';

const DECISIONS = ['node-initialized', 'node-deleted', 'load-balancer-ensured', 'load-balancer-failed'] as const;
/** How long a failure and any other decision are shown, in virtual time. A failed call is repeated. */
const [FAILURE_US, DONE_US] = [60_000_000, 15_000_000];

const decisionOf = (method: string) => DECISIONS.find((name) => method === `cloud-controller-manager.${name}`);

/** Shows its latest decision about a Node or a load balancer. */
function Now({ role }: NowProps) {
  const { t } = useTexts('stage');
  const { marks, playback } = useAppStore();
  const read = useCallback(
    (state: PlaybackState) => {
      const mark = marks.lastBefore(viewUs(state), ({ method }) => decisionOf(method) !== undefined);
      return mark && viewUs(state) - mark.atUs < (mark.method.endsWith('failed') ? FAILURE_US : DONE_US)
        ? mark
        : undefined;
    },
    [marks],
  );
  const mark = useThrottled(playback, read, 250);
  if (!mark) return role;
  const decision = decisionOf(mark.method)!;
  return (
    <b className={decision.endsWith('failed') ? 'tone--bad component__now' : 'component__now'}>
      {t(`now.${decision}`, { name: splitObjectKey(mark.about).name })}
    </b>
  );
}

export const cloudControllerManager: ComponentDescriptor = {
  id: 'cloud-controller-manager',
  textKey: 'cloud-controller-manager',
  place: 'above',
  Now,
};
