import { memo } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { NUMBER_WIDTH, ROOMY_NODE } from '../account/number-places.ts';
import { listedSteps } from '../account/steps.ts';
import { shownAction, useStageValue } from '../account/useShownAction.ts';
import { targetAttribute } from '../interactions/targets.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { useKubeletText } from '../decisions/useKubeletText.ts';
import { useActorState, useIsHighlighted } from '../components/useActor.ts';
import { useHidden } from '../useHidden.ts';
import { styleOf, type Rect } from '../layout/geometry.ts';
import { LARGE_DAEMONS } from '../layout/node-card.ts';

export interface DaemonBadgeProps {
  readonly machine: string;
  readonly component: string;
  /** What it is doing now. */
  readonly activity?: { readonly text: string; readonly bad: boolean } | undefined;
  /** The room that it leaves before its name, in pixels. */
  readonly indent?: number;
  /** What it's for, under its name. */
  readonly purpose?: string;
}

/** A daemon on a node's card. */
export const DaemonBadge = memo(function DaemonBadge({
  machine,
  component,
  activity,
  indent = 0,
  purpose,
}: DaemonBadgeProps) {
  const { t } = useTexts('stage');
  const id = `${machine}/${component}`;
  const { selection, storyPlayer } = useAppStore();
  const state = useActorState(id);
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
  const word = state === 'running' ? activity?.text : t(state);
  return (
    <button
      type="button"
      className={`daemon daemon--${state} ${selected ? 'is-selected' : ''} ${named ? 'is-named' : ''} ${visited ? 'daemon--visited' : ''} ${activity ? `daemon--busy tone--${activity.bad ? 'bad' : 'wait'}` : ''}`}
      style={isHidden ? { visibility: 'hidden' } : indent > 0 ? { paddingLeft: indent } : undefined}
      tabIndex={-1}
      aria-label={component}
      title={word === undefined ? component : `${component}: ${word}`}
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

/** The kubelet's badge, which says what it is doing. */
function KubeletBadge({ machine, nodeWidth }: { readonly machine: string; readonly nodeWidth: number }) {
  const numbers = useStageValue((store) => {
    const action = nodeWidth >= ROOMY_NODE && shownAction(store, 'steps');
    return action ? listedSteps(action).filter(({ actors }) => actors.includes(`${machine}/kubelet`)).length : 0;
  });
  const activity = useKubeletText(machine, nodeWidth < BRIEF_WIDTH);
  // The text would hide the runtime's badge on a narrow card.
  const isRuntimeNamed = useIsHighlighted(`${machine}/containerd`);
  const isRuntimeCalled = useStore(useAppStore().storyPlayer.state, ({ scene }) => scene?.message.kind === 'cri');
  return (
    <DaemonBadge
      machine={machine}
      component="kubelet"
      indent={numbers * NUMBER_WIDTH}
      activity={isRuntimeNamed || isRuntimeCalled ? undefined : activity}
    />
  );
}

interface DaemonsProps {
  readonly machine: string;
  readonly runtime: string;
  readonly rect: Rect;
  readonly nodeWidth: number;
}

/** The kubelet and the container runtime. */
export function Daemons({ machine, runtime, rect, nodeWidth }: DaemonsProps) {
  const { t } = useTexts('mechanism');
  if (rect.height === LARGE_DAEMONS.height)
    return (
      <div className="node-card__daemons node-card__daemons--large" style={styleOf(rect)}>
        <DaemonBadge machine={machine} component="kubelet" purpose={t('shortRole.kubelet')} />
        <DaemonBadge machine={machine} component={runtime} purpose={t('shortRole.runtime')} />
      </div>
    );
  return (
    <div className="node-card__daemons" style={styleOf(rect)}>
      <KubeletBadge machine={machine} nodeWidth={nodeWidth} />
      <DaemonBadge machine={machine} component={runtime} />
    </div>
  );
}
