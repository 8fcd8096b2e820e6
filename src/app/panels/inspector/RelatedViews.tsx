import { useStore } from 'zustand';
import type { ViewName } from '../../../protocol/teaching/views.ts';
import { OpenView } from '../../kit/components/OpenView.tsx';
import { dataViewOf, store, type Target } from '../../state/index.ts';
import { loadKeyOf } from '../../state/queries/traffic.ts';

/** The view that draws each kind of key. The first match wins. */
const VIEWS: readonly (readonly [RegExp, ViewName])[] = [
  [/^(pods|deployments)\/kube-system\/coredns/, 'dns'],
  [/^(services|ingresses|gateways|httproutes|networkpolicies)\/|^[^/]+\/kube-proxy$/, 'network'],
  [/^(deployments|statefulsets)\/(?!kube-system\/)/, 'desired'],
];

/** Opens the views that draw the target: the one for its kind, and those for what a pod is doing. */
export function RelatedViews({ target: { key } }: { readonly target: Target }) {
  const { world } = store();
  const isBusy = useStore(world.cell('readings', loadKeyOf(key)), Boolean);
  const looksUp = useStore(world.cell('readings', `${key}/@lookups`), Boolean);
  const own = VIEWS.find(([pattern]) => pattern.test(key))?.[1] ?? dataViewOf(key);
  const names = new Set([own, isBusy && 'queue', looksUp && 'dns'] as const);
  return [...names].map((name) => name && <OpenView key={name} name={name} subject={key} />);
}
