import { Ban, Key, Magnet, Spline, Tag, type LucideIcon } from 'lucide-react';
import type { ObjectRecord } from '../../../protocol/index.ts';
import { nameIn } from '../../../read-cluster/objects.ts';
import { selectorFromLabelSelector } from '../../../simulation/apimachinery/labels.ts';
import { translate } from '../../i18n/index.ts';
import { termsOf } from './facts.ts';

type Fields = Readonly<Partial<Record<string, string>>>;

const pairs = (labels: object = {}): string[] => Object.entries(labels).map(([key, value]) => `${key}=${value}`);

/** The rules in a pod's spec that steer it toward or away from nodes. */
export function rulesOf(pod: ObjectRecord): (readonly [LucideIcon, string])[] {
  const t = translate('capacity');
  const { tolerations = [], nodeSelector, affinity, topologySpreadConstraints = [] } = pod.object['spec'];
  const selected = (kind: 'podAffinity' | 'podAntiAffinity'): string[] =>
    termsOf(pod, kind).map(
      ({ labelSelector }) => selectorFromLabelSelector(labelSelector).toString() || t('rule.selected'),
    );
  return [
    ...(tolerations as Fields[])
      .filter(({ key }) => !key?.startsWith('node.kubernetes.io/'))
      .map(({ key = '*' }) => [Key, t('rule.tolerates', { what: nameIn(key) })] as const),
    ...pairs(nodeSelector).map((what) => [Tag, t('rule.needs', { what: nameIn(what) })] as const),
    ...(affinity?.nodeAffinity ? [[Tag, t('score.NodeAffinity')] as const] : []),
    ...selected('podAffinity').map((what) => [Magnet, t('rule.near', { what })] as const),
    ...selected('podAntiAffinity').map((what) => [Ban, t('rule.away', { what })] as const),
    ...(topologySpreadConstraints as Fields[]).map(
      ({ topologyKey }) => [Spline, t('rule.spread', { what: nameIn(topologyKey) })] as const,
    ),
  ];
}
