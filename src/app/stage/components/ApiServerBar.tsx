import { Waypoints } from 'lucide-react';
import { memo, useContext, useRef } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { wordsOf } from '../../kit/components/index.ts';
import { kubeApiserver } from '../../kit/components/kube-apiserver.ts';
import { useInspection } from '../../kit/components/use-inspection.ts';
import { useAppStore, viewUs } from '../../state/index.ts';
import { formOf } from '../../ui/index.ts';
import { OpenWatches } from '../attachments/OpenWatches.tsx';
import { classNames } from '../../ui/class-names.ts';
import { Refusal } from '../decisions/Refusal.tsx';
import { VerdictsContext } from '../decisions/useVerdicts.ts';
import { useDecision } from '../decisions/useActivity.ts';
import { EtcdStatus } from '../failures/AffectedStatus.tsx';
import { ComponentFailureStatus } from '../failures/ComponentFailureStatus.tsx';
import { useEtcdOutage, useOutage } from '../../kit/failures/useOutage.ts';
import { requestStages, type ApiServer } from '../layout/control-plane.ts';
import { useActorState, useIsOff, useSelected } from './useActor.ts';
import { useActorVersion, VersionTag } from './VersionTag.tsx';
import { Slot } from '../../feature-api/Slot.tsx';
import { StepNumbers } from '../steps/StepNumbers.tsx';
import { rightOf } from '../../kit/look/geometry.ts';
import { usePlayedCards } from '../played-cards.ts';

interface ApiServerBarProps {
  readonly server: ApiServer;
  /** Whether there are several API servers. */
  readonly replicated: boolean;
}

/** The API server, drawn as the bar that all wires end on. */
export const ApiServerBar = memo(function ApiServerBar({ server, replicated }: ApiServerBarProps) {
  const { t } = useTexts('stage');
  const { machine, rect, stages } = server;
  const actor = `${machine}/kube-apiserver`;
  const { role } = wordsOf(kubeApiserver, useLanguage());
  const state = useActorState(actor);
  const selected = useSelected(actor);
  const named = useStore(useAppStore().highlight, ({ shown }) => shown.includes('watch'));
  // While the scheduler's verdicts fill the lane, the messages' labels are on this bar.
  const hasLabels = useContext(VerdictsContext) !== undefined;
  const isPlayed = usePlayedCards() !== undefined;
  const version = useActorVersion(actor);
  const outage = useOutage(actor);
  const isOff = useIsOff(machine);
  const failure = !isOff && !replicated && rect.width >= 440 ? outage : undefined;
  const mark = useDecision('refusal');
  const refusal = mark?.actor === actor && state === 'running' && !failure ? mark : undefined;
  const etcdOutage = useEtcdOutage();
  const cause = state === 'running' && !failure ? etcdOutage : undefined;
  const running = state === 'running' && !failure && !refusal && !cause;
  const hasCounters = rightOf(rect) - (stages.at(-1)?.x ?? Infinity) > 200;
  const hasIcon = rect.width >= (replicated && running && !version ? 170 : 400);
  const look = isOff ? 'absent' : failure ? 'stopped' : cause ? 'affected' : state;
  return (
    <div className={classNames('api-server', `api-server--${look}`, selected && 'is-selected')}>
      {hasIcon && <Waypoints size={replicated ? 13 : 15} aria-hidden="true" />}
      <b className={rect.width >= 400 ? 'component__title--large' : undefined}>
        {rect.width < 170 && (state !== 'running' || refusal || version) ? 'API' : 'kube-apiserver'}
      </b>
      <StepNumbers header={actor} room={stages.length > 0 ? 0 : rect.width / 8} />
      {version && (refusal || (running && !hasCounters)) && <VersionTag of="kube-apiserver" version={version} />}
      {failure ? <ComponentFailureStatus outage={failure} /> : state !== 'running' && !isOff && <span>{t(state)}</span>}
      {refusal && <Refusal mark={refusal} />}
      {cause && !refusal && (
        // The load balancer under several narrow bars says it once for all of them.
        <span className={replicated && rect.width < 250 ? 'visually-hidden' : 'api-server__cause'}>
          <EtcdStatus outage={cause} isBrief={rect.width < 480} />
        </span>
      )}
      {running &&
        stages.length === 0 &&
        !replicated &&
        (isPlayed ? (
          <Slot name="playedRequest" width={rect.width} />
        ) : selected || named ? (
          <OpenWatches actor={actor} />
        ) : (
          !hasLabels && <span className="api-server__role">{rect.width >= 400 ? role : t('apiserver')}</span>
        ))}
      {running &&
        stages.map(({ x, y, width, height }, index) => (
          <span key={x} className="api-server__stage" style={{ left: x - rect.x, top: y - rect.y, width, height }}>
            {t(`stations.${requestStages[index]!}`)}
          </span>
        ))}
      {running &&
        hasCounters &&
        (version ? <VersionTag of="kube-apiserver" version={version} /> : <Counters actor={actor} />)}
    </div>
  );
});

function Counters({ actor }: { readonly actor: string }) {
  const { t } = useTexts('stage');
  const { watchers = 0 } = useInspection(actor, 'kube-apiserver') ?? {};
  const text = `${t('requests', { count: useRequestRate(actor) })} · ${t('watchers', { count: watchers })}`;
  return (
    <span key={formOf(text)} className="api-server__counters">
      {text}
    </span>
  );
}

const WINDOW_US = 1_000_000;

/** The number of requests that reached the API server in the last second of virtual time. */
function useRequestRate(actor: string): number {
  const last = useRef({ untilUs: -1, count: 0 });
  const { messages, playback } = useAppStore();
  return useStore(playback, (state) => {
    const untilUs = viewUs(state);
    // Recounting more than ten times a second would only flicker.
    if (Math.abs(untilUs - last.current.untilUs) < WINDOW_US / 10) return last.current.count;
    const count = messages
      .between(untilUs - WINDOW_US, untilUs)
      .filter(
        ({ to, kind, method }) =>
          to === actor && (kind === 'request' || (kind === 'heartbeat' && !method.endsWith('response'))),
      ).length;
    last.current = { untilUs, count };
    return count;
  });
}
