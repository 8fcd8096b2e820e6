import { useContext } from 'react';
import { useStore } from 'zustand';
import { parseReason } from '../../../read-cluster/scheduler-message.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { classNames } from '../../ui/class-names.ts';
import type { Rect } from '../../kit/look/geometry.ts';
import { NODE_ROW, nodeRegions, type CardShape } from '../layout/node-card.ts';
import { useKubeletText } from './useKubeletText.ts';
import { VerdictsContext } from './useVerdicts.ts';
import type { SchedulerVerdict } from './verdicts.ts';

/** The filter plugins that have a text under `mechanism.filter`. */
const FILTERS = [
  'TaintToleration',
  'NodeAffinity',
  'NodeUnschedulable',
  'NodePorts',
  'PodTopologySpread',
  'InterPodAffinity',
  'VolumeBinding',
] as const;
/** Text keys by the resource that is short. The English text is the scheduler's reason, as `kubectl describe pod` shows it. */
const SHORTAGES: Readonly<Partial<Record<string, 'cpu' | 'memory' | 'gpu' | 'pods'>>> = {
  cpu: 'cpu',
  memory: 'memory',
  'nvidia.com/gpu': 'gpu',
  pods: 'pods',
};

/** The score plugins that have a text under `mechanism.chosenFor`. */
const SCORES = [
  'NodeResourcesFit',
  'NodeResourcesBalancedAllocation',
  'PodTopologySpread',
  'ImageLocality',
  'NodeAffinity',
  'InterPodAffinity',
  'TaintToleration',
] as const;

/** A narrower node has no room for a whole phrase. */
const ROOMY_NODE = 200;

/** A label above a node: the scheduler's verdict, or else what the kubelet is doing if the card can't show that. */
export function NodeLabel({ node, rect }: { readonly node: string; readonly rect: Rect & CardShape }) {
  const verdict = useContext(VerdictsContext)?.byNode.get(node);
  const kubelet = useKubeletText(node, rect.isRow);
  const text = useVerdictText(verdict, rect.width >= ROOMY_NODE && !rect.isRow);
  // In a row of one line, the label would cover the pod that it's about.
  const isLow = rect.isRow && rect.height < NODE_ROW.twoLines;
  const activity = nodeRegions(rect).daemons || isLow || rect.width < 100 ? undefined : kubelet;
  // A replayed message has a label of its own, and only the scheduler's work is about the verdicts.
  const isCovered = useStore(
    useAppStore().storyPlayer.state,
    ({ scene }) => scene !== null && !scene.subjects.some((key) => key.endsWith('/kube-scheduler')),
  );
  if (isCovered || (!verdict && !activity)) return null;
  const tone = verdict ? (verdict.fits ? (verdict.chosen ? 'ok' : 'done') : 'bad') : activity?.bad ? 'bad' : 'wait';
  return (
    <div
      className={classNames('node-label', rect.isRow && (isLow ? 'node-label--row' : 'node-label--plate'))}
      style={{
        left: rect.x - 3,
        top: rect.y - (rect.isRow ? Math.max(19, rect.height / 2) : 19),
        width: rect.width + 6,
      }}
    >
      <span className={`tag tone--${tone}`} title={verdict && detailsOf(verdict)}>
        {text ?? activity?.text}
      </span>
    </div>
  );
}

/** The scheduler's own reasons for filtering a node out, or the parts of its score. */
const detailsOf = (verdict: SchedulerVerdict): string =>
  verdict.fits ? verdict.parts.map(([plugin, score]) => `${plugin}: +${score}`).join('\n') : verdict.reasons.join(', ');

function useVerdictText(verdict: SchedulerVerdict | undefined, roomy: boolean): string | undefined {
  const { t } = useTexts('mechanism');
  if (!verdict) return undefined;
  if (!verdict.fits) {
    const { kind, resource = '' } = parseReason(verdict.reasons[0]);
    const filter =
      kind === 'antiAffinity' ? kind : (FILTERS.find((name) => name === verdict.plugin) ?? SHORTAGES[resource]);
    const reason = filter ? t(`filter.${filter}`) : (verdict.reasons[0] ?? verdict.plugin);
    return `✕ ${roomy ? t('filtered', { reason }) : reason}`;
  }
  if (verdict.parts.length === 0) return `✓ ${t('onlyFit')}`;
  if (!verdict.chosen) return t('fits');
  const reason = verdict.decisive === undefined ? 'tie' : SCORES.find((name) => name === verdict.decisive);
  return `✓ ${roomy && reason ? t(`chosenFor.${reason}`) : t('chosen')}`;
}
