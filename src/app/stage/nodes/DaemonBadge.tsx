import { memo } from 'react';
import { useStore } from 'zustand';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { componentOf, wordsOf } from '../../kit/components/index.ts';
import { targetAttribute } from '../../kit/gestures/targets.ts';
import { useAppStore } from '../../state/index.ts';
import { useIsMarked } from '../steps/marked.ts';
import { classNames } from '../../ui/class-names.ts';
import { useKubeletText } from '../decisions/useKubeletText.ts';
import { useActorState, useIsHighlighted } from '../components/useActor.ts';
import { useHidesRoles } from '../decisions/body.tsx';
import { stoppedProcesses } from '../../kit/failures/stopped.ts';
import { useHidden } from '../useHidden.ts';
import { styleOf, type Rect } from '../../kit/look/geometry.ts';
import { LARGE_DAEMONS } from '../layout/node-card.ts';

export interface DaemonBadgeProps {
  readonly machine: string;
  readonly component: string;
  /** What it is doing now. */
  readonly activity?: { readonly text: string; readonly bad: boolean } | undefined;
  /** What it's for, under its name. */
  readonly purpose?: string;
}

/** A daemon on a node's card. */
export const DaemonBadge = memo(function DaemonBadge({ machine, component, activity, purpose }: DaemonBadgeProps) {
  const { t } = useTexts('stage');
  const id = `${machine}/${component}`;
  const store = useAppStore();
  const { selection, storyPlayer, playback } = store;
  const state = useActorState(id);
  const isFault = useStore(playback, () => state === 'stopped' && stoppedProcesses(store).some((one) => one.id === id));
  const selected = useStore(selection, ({ selected: target }) => target?.kind === 'actor' && target.key === id);
  const visited = useStore(
    storyPlayer.state,
    ({ scene }) =>
      scene !== null &&
      /^(packet|cri)$/.test(scene.message.kind) &&
      (scene.message.to === id || scene.message.from === id),
  );
  const named = useIsHighlighted(id);
  const isHidden = useHidden()(id);
  const isMarked = useIsMarked(id);
  const [descriptor, language, hidesRoles] = [componentOf(component), useLanguage(), useHidesRoles()];
  const role = descriptor && !hidesRoles ? wordsOf(descriptor, language).role : undefined;
  const word = state === 'running' ? activity?.text : t(state);
  return (
    <button
      type="button"
      className={classNames(
        `daemon daemon--${state}`,
        isFault && 'daemon--fault',
        selected && 'is-selected',
        named && 'is-named',
        visited && 'daemon--visited',
        isMarked && 'is-marked',
        activity && `daemon--busy tone--${activity.bad ? 'bad' : isMarked ? 'wait' : 'done'}`,
      )}
      style={isHidden ? { visibility: 'hidden' } : undefined}
      tabIndex={-1}
      aria-label={component}
      title={(word ?? role) ? `${component}: ${word ?? role}` : component}
      {...(word === undefined ? {} : { 'aria-description': word })}
      {...targetAttribute({ kind: 'actor', key: id })}
    >
      <span>{component}</span> {activity && <b data-text={activity.text} />}
      {purpose && <small data-text={purpose} />}
    </button>
  );
});

/** A narrower node would cut off a back-off's seconds. */
const BRIEF_WIDTH = 140;

interface DaemonsProps {
  readonly machine: string;
  readonly runtime: string;
  readonly rect: Rect;
  readonly nodeWidth: number;
}

/** A node's three daemons. While the kubelet says what it is doing, it takes the room of those beside it. */
export function Daemons({ machine, runtime, rect, nodeWidth }: DaemonsProps) {
  const { t } = useTexts('mechanism');
  const activity = useKubeletText(machine, nodeWidth < BRIEF_WIDTH);
  const isOtherNamed = [useIsHighlighted(`${machine}/containerd`), useIsHighlighted(`${machine}/kube-proxy`)].includes(
    true,
  );
  const isOtherCalled = useStore(useAppStore().storyPlayer.state, ({ scene }) =>
    /^(cri|packet)$/.test(scene?.message.kind ?? ''),
  );
  if (rect.height === LARGE_DAEMONS.height)
    return (
      <div className="node-card__daemons node-card__daemons--large" style={styleOf(rect)}>
        <DaemonBadge machine={machine} component="kubelet" purpose={t('shortRole.kubelet')} />
        <DaemonBadge machine={machine} component={runtime} purpose={t('shortRole.runtime')} />
      </div>
    );
  return (
    <div className="node-card__daemons" style={styleOf(rect)}>
      <DaemonBadge
        machine={machine}
        component="kubelet"
        activity={isOtherNamed || isOtherCalled ? undefined : activity}
      />
      <DaemonBadge machine={machine} component={runtime} />
      <DaemonBadge machine={machine} component="kube-proxy" />
    </div>
  );
}
