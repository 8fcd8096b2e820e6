import { useStore } from 'zustand';
import type { ActionWait, MarkRecord, ObjectRecord } from '../../../protocol/index.ts';
import { fillIn, messagesOf, useLanguage, useTexts, type Language } from '../../i18n/index.ts';
import { useAppStore, type World } from '../../state/index.ts';
import { imageText } from '../desired-state/ImageField.tsx';
import { useWorkloads } from '../desired-state/useWorkloads.ts';
import { Heartbeats, TRACE_LINE } from '../heartbeats/Heartbeats.tsx';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { phraseWidth, Role, ROLE_HEIGHT, type BodyProps } from './body.tsx';
import { Decision, type DecisionText } from './Decision.tsx';
import { useNews } from './useActivity.ts';
import { useAutoscaling } from './useAutoscaling.ts';
import { useSending, withImage } from './useSending.ts';
import { controllerIn, podsIn, say, type Voice } from '../../kit/steps/names.ts';
import { controllerOf } from '../../../read-cluster/owners.ts';
import { lazy } from '../../ui/lazy.tsx';
import { isTaught, shownAction, useStageValue } from '../../kit/steps/useShownAction.ts';

const AutoscalerDecision = lazy(() => import('./AutoscalerDecision.tsx').then((module) => module.AutoscalerDecision));

type DecisionWords = Readonly<Record<'finding' | 'action', string>>;

/** A controller's `title`, and the texts of its decisions by the second half of their marks' keys. */
type ControllerTexts = Readonly<Record<string, string | DecisionWords>>;

/** The decisions that compare desired and actual pods, and those whose finding is that comparison. */
const [COMPARISON, COUNT] = [/-pod$|scaled$/, /-pod$/];

/** The values that a decision's text can use: its mark's parameters, with names shortened. */
function valuesOf({ about, params }: MarkRecord, set?: ObjectRecord): Record<string, string | number | boolean> {
  const image: unknown = set?.object['spec']?.template?.spec?.containers?.[0]?.image;
  return {
    ...params,
    name: shortPodName(about.slice(about.lastIndexOf('/') + 1)),
    image: typeof image === 'string' ? imageText(image) : '',
  };
}

/** The controller manager's card: the nodes' heartbeats, or a decision while that is news. */
export function ControllerBody({ actor, role, width, height, isClosed }: BodyProps) {
  const { t } = useTexts('mechanism');
  const language = useLanguage();
  const { world, largeCluster, isInClass } = useAppStore();
  const { mark, current } = useNews('controller', actor);
  const workloads = useWorkloads();
  const matches = workloads.length > 0 && workloads.every(({ changing }) => !changing);
  const nodes = useStore(world.machinesByRole.cell('worker'), (names) => names.length);
  // A large cluster doesn't send its Leases.
  const isLarge = useStore(largeCluster.changes, () => largeCluster.exists);
  const hasTraces = !isLarge && height >= 2 * TRACE_LINE.height;
  const autoscaling = useAutoscaling(workloads, mark);
  const sending = useSending(actor, mark);
  const isInLesson = useStageValue(isTaught);
  const stuck = useStageValue((store) => shownAction(store, 'steps')?.wait);
  if (isClosed)
    return (
      <>
        {height >= 30 && <Role role={t('shortRole.controllers')} />}
        {!isLarge && <Heartbeats width={width} height={height} onlySilent={height < 3 * TRACE_LINE.height} />}
      </>
    );
  if (autoscaling) return <AutoscalerDecision {...autoscaling} width={width} height={height} />;
  const text =
    sending ??
    waitingText(stuck, world, { language, hidesNames: isInClass }) ??
    (mark && { ...controllerText(mark, world, language), id: mark.id });
  if (text) {
    // What the controller compared is out of date once everything matches. Only a lesson still shows it, as past.
    const isPresent = text.id !== mark?.id || !!sending;
    const isOutdated = !isPresent && matches && (isInLesson ? COMPARISON : COUNT).test(mark!.method);
    const traceHeight = hasTraces && height >= 50 ? TRACE_LINE.height + 2 : 0;
    return (
      <>
        <Decision
          current={isPresent || (current && !(isOutdated && isInLesson))}
          width={width}
          height={height - traceHeight}
          {...text}
          finding={isOutdated && !isInLesson ? undefined : text.finding}
        />
        {traceHeight > 0 && <Heartbeats width={width} height={traceHeight} onlySilent />}
      </>
    );
  }
  // A lesson introduces the component, so its role may crowd the heartbeats.
  const hasRole = !hasTraces || height - ROLE_HEIGHT >= Math.min(3, nodes) * (TRACE_LINE.height + (isInLesson ? 0 : 4));
  return (
    <>
      {hasRole && <Role role={phraseWidth(role) <= width ? role : t('shortRole.controllers')} />}
      {hasTraces && <Heartbeats width={width} height={height - (hasRole ? ROLE_HEIGHT : 0)} />}
      {!hasTraces && matches && height >= 50 && <p className="component__well">✓ {t('everythingMatches')}</p>}
    </>
  );
}

/** What a controller says while it waits for the end of a pod on a failed node. */
function waitingText(wait: ActionWait | undefined, world: World, voice: Voice) {
  const pod = wait?.obstacle === 'unconfirmed' && world.object(wait.objects[0]!);
  if (!pod) return undefined;
  const [title, pods] = [controllerIn(controllerOf(pod)?.kind, voice), podsIn(wait, voice)];
  return { id: 0, title, finding: '', action: say(voice, 'stalls:card', { pods }).replaceAll('`', '') };
}

export function controllerText(mark: MarkRecord, world: World, language: Language): DecisionText {
  const [controller = '', decision = ''] = mark.method.split('.');
  const all = messagesOf('mechanism', language)!.controller as Readonly<Record<string, ControllerTexts>>;
  const { finding, action } = all[controller]![decision] as DecisionWords;
  const set = world.object(`replicasets/${mark.about.split('/')[1]}/${mark.params['replicaset']}`);
  const values = valuesOf(mark, set);
  return {
    title: all[controller]!['title'] as string,
    finding: withImage(fillIn(language, finding, values), controller === 'replicaset' ? set : undefined),
    action: fillIn(language, action, values),
  };
}
