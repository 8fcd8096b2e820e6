import type { ClusterRole, PolicyRule } from 'kubernetes-types/rbac/v1.d.ts';
import { compareStrings, deepEqual } from '../../../apimachinery/equality.ts';
import { selectorFromLabelSelector } from '../../../apimachinery/labels.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { isConflict, isNotFound } from '../../../apimachinery/status.ts';
import { isFailure } from '../../../client-go/index.ts';
import { clusterRoles } from '../../../client-go/resources.ts';
import type { Process } from '../../../engine/index.ts';
import { type ControllerContext, type SyncResult, Controller } from '../context.ts';
import { textOf } from '../failures.ts';

const AGGREGATED = 'aggregated';

/**
 * Fills each ClusterRole that has an aggregationRule with the rules of the roles that it selects. Source: kubernetes
 * v1.32 pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go.
 */
export class ClusterRoleAggregationController extends Controller {
  private readonly roles = this.context.informer(clusterRoles);
  private readonly queue = this.context.queue('ClusterRoleAggregator');

  constructor(context: ControllerContext) {
    super(context);
    this.roles.addIndex(AGGREGATED, (role) => (role.aggregationRule ? [''] : []));
    const all = (): void => this.addAll();
    this.roles.addHandler({ onAdd: all, onUpdate: all, onDelete: all });
    context.work(this.queue, 5, (key) => this.sync(key));
  }

  private addAll(): void {
    for (const name of this.roles.store.byIndex(AGGREGATED, '').keys()) this.queue.add(name);
  }

  private *sync(name: string): Process<SyncResult> {
    const role = this.roles.get('', name);
    if (!role?.aggregationRule) return undefined;
    const rules = this.rulesFor(role);
    if (deepEqual(rules, role.rules ?? [])) return undefined;
    const reply = yield* this.context.client.resource(clusterRoles).update({ ...role, rules });
    if (isFailure(reply)) return isNotFound(reply) || isConflict(reply) ? undefined : textOf(reply);
    this.context.why('clusterrole-aggregation.updated', `clusterroles/${name}`, { name, rules: rules.length });
    return undefined;
  }

  /** Returns the distinct rules, ordered by selector and then by role name. */
  private rulesFor(role: Typed<ClusterRole>): PolicyRule[] {
    const rules: PolicyRule[] = [];
    for (const one of role.aggregationRule?.clusterRoleSelectors ?? []) {
      const selector = selectorFromLabelSelector(one);
      const chosen = [...this.roles.store.values()].filter(
        ({ metadata }) => metadata.name !== role.metadata.name && selector.matches(metadata.labels ?? {}),
      );
      for (const { rules: found } of chosen.sort((a, b) => compareStrings(a.metadata.name!, b.metadata.name!))) {
        for (const rule of found ?? []) if (!rules.some((known) => deepEqual(known, rule))) rules.push(rule);
      }
    }
    return rules;
  }
}
