// The table of rules that trace a failure to its fields, for the guide, the YAML editor, Class view and `check`.
import { memoized } from '../protocol/collections.ts';
import type { Cluster } from './cluster.ts';
import { byEvidence, idOf, keyOfName, type Mistake, objectsIn } from './model.ts';
import { addresses, ordinals, serviceNames } from './rules/addresses.ts';
import { argumentsOf, exits, shells } from './rules/commands.ts';
import { missingContainers, missingKeys } from './rules/keys.ts';
import { dataMounts, fileErrors, mounts } from './rules/mounts.ts';
import { accounts, refusedRequests, roles, subjects } from './rules/permissions.ts';
import { placement } from './rules/placement.ts';
import { blockedCalls, blockedUsers, idleSelectors } from './rules/policies.ts';
import { earlyProbes, probes } from './rules/probes.ts';
import { missingObjects } from './rules/references.ts';
import { admission, autoscalers, heaps, memoryLimits, requests } from './rules/resources.ts';
import { annotations, gateways, prefixes, routePorts, splitRules } from './rules/routing.ts';
import { missingSelectors, otherWorkloads, selectors } from './rules/selectors.ts';
import { defaultHosts, loopbacks, protocols, targetPorts } from './rules/service-ports.ts';
import { claims, sharedClaims } from './rules/storage.ts';
import { requiredVariables, serviceLinks, variables } from './rules/variables.ts';

interface Rule {
  readonly find: (cluster: Cluster) => Iterable<Mistake>;
  /** Set if it starts from a symptom, so that it applies only where no earlier rule has explained that. */
  readonly isFallback?: true;
}

/** In the order in which a pod starts, and then in which a request travels. */
const RULES: readonly Rule[] = [
  { find: missingObjects },
  { find: missingKeys },
  { find: missingContainers },
  { find: admission },
  { find: claims },
  { find: sharedClaims },
  { find: requests },
  { find: placement },
  { find: memoryLimits },
  { find: heaps },
  { find: shells },
  { find: argumentsOf },
  { find: variables },
  { find: requiredVariables },
  { find: serviceLinks },
  { find: mounts },
  { find: dataMounts },
  { find: probes },
  { find: gateways },
  { find: splitRules },
  { find: routePorts },
  { find: annotations },
  { find: selectors },
  { find: missingSelectors },
  { find: otherWorkloads },
  { find: targetPorts },
  { find: protocols },
  { find: loopbacks },
  { find: defaultHosts },
  { find: serviceNames },
  { find: ordinals },
  { find: addresses },
  { find: idleSelectors },
  { find: blockedUsers },
  { find: blockedCalls },
  { find: autoscalers },
  { find: accounts },
  { find: subjects },
  { find: roles },
  { find: refusedRequests, isFallback: true },
  { find: fileErrors, isFallback: true },
  { find: exits, isFallback: true },
  { find: earlyProbes, isFallback: true },
  { find: prefixes, isFallback: true },
];

const ABOUT_REQUESTS = /requests|call/i;

/** Whether one of `known` already accounts for a symptom. Any failure on their way can make requests fail. */
export function isExplained(mistake: Mistake, known: readonly Mistake[]): boolean {
  const keys = objectsIn(mistake).map(keyOfName);
  const shown = known.filter(({ symptom }) => symptom && !/noScaling|unusedVolume|unbound/.test(symptom));
  if (ABOUT_REQUESTS.test(mistake.symptom ?? '')) return shown.length > 0;
  return known.some(
    (one) =>
      (one.symptom === mistake.symptom ||
        (shown.includes(one) && !ABOUT_REQUESTS.test(one.symptom!) && one.symptom !== 'noEndpoints')) &&
      objectsIn(one).some((name) => keys.includes(keyOfName(name))),
  );
}

/** The mistakes in a cluster's objects, those that the run showed first. */
export const findMistakes = memoized((cluster: Cluster): readonly Mistake[] => {
  const found = new Map<string, Mistake>();
  for (const { find, isFallback } of RULES)
    for (const mistake of find(cluster)) {
      if (mistake.assumes && cluster.source.files?.isCopy) continue;
      if (isFallback && isExplained(mistake, [...found.values()])) continue;
      // Several workloads can share the field, such as a ConfigMap's.
      const same = found.get(idOf(mistake));
      const [best] = same ? [same, mistake].sort(byEvidence) : [mistake];
      found.set(idOf(mistake), same ? { ...best, affects: [...objectsIn(same), ...objectsIn(mistake)] } : mistake);
    }
  return [...found.values()].sort(byEvidence);
});
