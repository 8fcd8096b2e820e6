import type { NodeSpec } from './topology.ts';

const name = /^[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;
const prefix = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;
const VALUES = 'A-Z, a-z, 0-9, "-", "_", "."';

/**
 * Finds the first invalid label or taint, which would keep a kubelet from ever registering. Saved sessions aren't
 * checked. Source: kubernetes v1.32 apimachinery util/validation, IsQualifiedName and IsValidLabelValue.
 */
export function badLabel({ labels = {}, taints = [] }: Pick<NodeSpec, 'labels' | 'taints'>) {
  const pairs = [
    ...Object.entries(labels).map(([key, value]) => ({ key, value, at: ['labels', key], of: ['labels', key] })),
    ...taints.map(({ key, value = '' }, i) => ({ key, value, at: ['taints', i, 'key'], of: ['taints', i, 'value'] })),
  ];
  for (const { key, value, at, of } of pairs) {
    if (!isKey(key)) return { at, code: 'format', limit: 'disk, example.com/rack' } as const;
    if (!isValue(value)) return { at: of, code: 'format', limit: VALUES } as const;
  }
  return undefined;
}

const isValue = (value: string): boolean => value === '' || name.test(value);

function isKey(key: string): boolean {
  const [last, first, ...more] = key.split('/').reverse();
  return more.length === 0 && name.test(last!) && (first === undefined || (first.length <= 253 && prefix.test(first)));
}
