import { useContext, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { useIsMarked } from '../steps/marked.ts';
import { classNames } from '../../ui/class-names.ts';
import { useWaiting } from '../large-cluster/useWaiting.ts';
import { NamesContext } from '../useNames.ts';
import { controllerText } from './ControllerBody.tsx';
import { Refusal } from './Refusal.tsx';
import { useSchedulerText } from './SchedulerBody.tsx';
import { useDecision, useNews } from './useActivity.ts';

interface LatestDecisionProps {
  /** Where the text can start, and how much of that space the pending pods take if there are any, in pixels. */
  readonly left: number;
  readonly pendingWidth: number;
  /** The room that it leaves at the end of the bar, in pixels. */
  readonly right: number;
  /** What to say while there is no decision, in place of the components' names. */
  readonly children?: ReactNode;
}

/** What the bar says while there is no decision. */
const COMPONENTS = 'kube-apiserver · etcd · kube-scheduler · kube-controller-manager';

/** The newest decision of the controllers, the scheduler or the API server, for the folded control plane. */
export function LatestDecision({ left, pendingWidth, right, children }: LatestDecisionProps) {
  const { t } = useTexts('mechanism');
  const language = useLanguage();
  const { world } = useAppStore();
  const { prefix } = useContext(NamesContext);
  const [controllers, schedulers, refusal] = [useNews('controller'), useNews('scheduler'), useDecision('refusal')];
  const [controller, scheduler] = [controllers.mark, schedulers.mark];
  const isSchedulers = scheduler !== undefined && scheduler.atUs >= (controller?.atUs ?? 0);
  const { current } = isSchedulers ? schedulers : controllers;
  const isMarked = useIsMarked((isSchedulers ? scheduler : controller)?.actor ?? '');
  const scheduled = useSchedulerText(scheduler);
  const waiting = useStore(world.podsByNode.cell(''), (keys) => keys.length) + useWaiting();
  const text = isSchedulers ? scheduled : controller && controllerText(controller, world, language);
  const who = isSchedulers ? t('scheduler.about', { name: text?.title ?? '' }) : text?.title;
  return (
    <p
      className={classNames('latest-decision', isMarked && 'latest-decision--current')}
      style={{ left: left + (waiting > 0 ? pendingWidth : 0), right }}
      title={text && `${who}: ${text.finding} → ${text.action}`}
    >
      {refusal ? (
        <Refusal mark={refusal} />
      ) : text ? (
        <>
          <span className="latest-decision__cause">
            {`${who}${current ? `: ${text.finding}` : ''}`.replace(prefix, '')}
          </span>
          <b>→ {text.action.replace(prefix, '')}</b>
        </>
      ) : (
        children || <span className="latest-decision__cause mono">{COMPONENTS}</span>
      )}
    </p>
  );
}
