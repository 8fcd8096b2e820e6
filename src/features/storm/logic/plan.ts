import type { ObjectRecord } from '../../../protocol/index.ts';

/** What can be done for the shop besides having more copies. */
export const precautions = ['spread', 'strong', 'impatient', 'probe', 'budget'] as const;
export type Precaution = (typeof precautions)[number];

/** How the shop meets a storm. */
export type Plan = { readonly copies: number } & Readonly<Record<Precaution, boolean>>;

/** What a copy may use of a processor, and what a strong one may. */
export const millicoresOf = ({ strong }: Pick<Plan, 'strong'>): number => (strong ? 600 : 300);

/** The plan that the shop's Deployment follows, however it came to. `budget`: it has a PodDisruptionBudget. */
export function planOf({ object }: Pick<ObjectRecord, 'object'>, budget: boolean): Plan {
  const { replicas, template } = object['spec'];
  const { topologySpreadConstraints, tolerations, containers } = template.spec;
  return {
    copies: replicas,
    spread: topologySpreadConstraints !== undefined,
    strong: containers[0].resources?.limits?.cpu === `${millicoresOf({ strong: true })}m`,
    impatient: tolerations !== undefined,
    probe: containers[0].readinessProbe !== undefined,
    budget,
  };
}

const spreading = {
  maxSkew: 1,
  topologyKey: 'topology.kubernetes.io/zone',
  whenUnsatisfiable: 'ScheduleAnyway',
  labelSelector: { matchLabels: { app: 'shop' } },
  // Copies of the version before are about to go, and would tip the scales.
  matchLabelKeys: ['pod-template-hash'],
};
const impatience = ['unreachable', 'not-ready'].map((taint) => ({
  key: `node.kubernetes.io/${taint}`,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: 20,
}));

const unlessEmpty = <T extends object>(fields: T): T | undefined =>
  Object.values(fields).some((value) => value !== undefined) ? fields : undefined;

/** The lines of kubectl that lead from one plan to another. What both have alike is left as it is, also when somebody wrote it by hand. */
export function linesBetween(from: Plan, to: Plan): readonly string[] {
  /** In a patch null takes a field away. */
  const field = (name: Precaution, on: unknown, off: unknown = null): unknown =>
    from[name] === to[name] ? undefined : to[name] ? on : off;
  const resources = { requests: { cpu: to.strong ? '400m' : '200m' }, limits: { cpu: `${millicoresOf(to)}m` } };
  const container = unlessEmpty({
    resources: field('strong', resources, resources),
    readinessProbe: field('probe', { tcpSocket: { port: 80 }, periodSeconds: 5 }),
  });
  const pod = unlessEmpty({
    topologySpreadConstraints: field('spread', [spreading]),
    tolerations: field('impatient', impatience),
    containers: container && [{ name: 'shop', ...container }],
  });
  const budget = to.budget ? 'create pdb shop --selector=app=shop --max-unavailable=1' : 'delete pdb shop';
  return [
    ...(pod ? [`patch deployment shop -p '${JSON.stringify({ spec: { template: { spec: pod } } })}'`] : []),
    ...(from.copies === to.copies ? [] : [`scale deployment shop --replicas=${to.copies}`]),
    ...(from.budget === to.budget ? [] : [budget]),
  ].map((line) => `kubectl ${line}`);
}
