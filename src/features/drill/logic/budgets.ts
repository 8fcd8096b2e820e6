import { type KubeObject, selectorFromLabelSelector } from '../../../session/index.ts';

/** The PodDisruptionBudgets that select a pod. */
export const budgetsOf = (budgets: readonly KubeObject[], { metadata }: KubeObject): KubeObject[] =>
  budgets.filter(
    (budget) =>
      budget.metadata.namespace === metadata.namespace &&
      selectorFromLabelSelector(budget.spec.selector).matches(metadata.labels ?? {}),
  );

/** Whether a budget refuses every eviction although all of its pods are healthy. */
export const allowsNothing = ({ status }: KubeObject): boolean =>
  status?.disruptionsAllowed === 0 && status.expectedPods > 0 && status.currentHealthy >= status.expectedPods;
