import type { FlowSchemaSpec, PriorityLevelConfigurationSpec, Subject } from 'kubernetes-types/flowcontrol/v1.d.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { BootstrapObject } from './objects.ts';

const FLOW_CONTROL_GROUP = 'flowcontrol.apiserver.k8s.io';

/** Each priority level's shares and lendable percentage, plus queues and hand size if it queues requests. */
const levels: readonly (readonly [name: string, shares: number, lends: number, queues?: number, handSize?: number])[] =
  [
    ['catch-all', 5, 0],
    ['system', 30, 33, 64, 6],
    ['node-high', 40, 25, 64, 6],
    ['leader-election', 10, 0, 16, 4],
    ['workload-high', 40, 50, 128, 6],
    ['workload-low', 100, 90, 128, 6],
    ['global-default', 20, 50, 128, 6],
  ];
const QUEUE_LENGTH = 50;

const everybody = 'group:system:unauthenticated group:system:authenticated';
const managers = 'user:system:kube-controller-manager';

/** The flow schemas. Each rule is 'verbs groups resources', with groups as in a Role. '' matches everything. */
const schemas: readonly (readonly [
  name: string,
  level: string,
  precedence: number,
  flows: 'ByUser' | 'ByNamespace' | '',
  subjects: string,
  ...rules: string[],
])[] = [
  ['exempt', 'exempt', 1, '', 'group:system:masters'],
  ['catch-all', 'catch-all', 10_000, 'ByUser', everybody],
  ['probes', 'exempt', 2, '', everybody, 'get /healthz,/readyz,/livez'],
  [
    'system-leader-election',
    'leader-election',
    100,
    'ByUser',
    `${managers} user:system:kube-scheduler account:*`,
    'get,create,update coordination.k8s.io leases',
  ],
  [
    'endpoint-controller',
    'workload-high',
    150,
    'ByUser',
    `${managers} account:endpoint-controller account:endpointslicemirroring-controller`,
    'get,create,update core endpoints',
  ],
  [
    'workload-leader-election',
    'leader-election',
    200,
    'ByUser',
    'account:*',
    'get,create,update core endpoints,configmaps',
    'get,create,update coordination.k8s.io leases',
  ],
  [
    'system-node-high',
    'node-high',
    400,
    'ByUser',
    'group:system:nodes',
    '* core nodes,nodes/status cluster',
    '* coordination.k8s.io leases',
  ],
  ['system-nodes', 'system', 500, 'ByUser', 'group:system:nodes'],
  ['kube-controller-manager', 'workload-high', 800, 'ByNamespace', managers],
  ['kube-scheduler', 'workload-high', 800, 'ByNamespace', 'user:system:kube-scheduler'],
  ['kube-system-service-accounts', 'workload-high', 900, 'ByNamespace', 'account:*'],
  ['service-accounts', 'workload-low', 9000, 'ByUser', 'group:system:serviceaccounts'],
  ['global-default', 'global-default', 9900, 'ByUser', everybody],
];

/**
 * The priority levels and flow schemas of a fresh server.
 * Source: kubernetes v1.32 staging/src/k8s.io/apiserver/pkg/apis/flowcontrol/bootstrap/default.go.
 * Differs: FlowSchemas and priority levels exist as objects but don't classify requests.
 */
export function flowControl(now: string): readonly BootstrapObject[] {
  return [
    object(
      'prioritylevelconfigurations',
      'PriorityLevelConfiguration',
      'exempt',
      { exempt: { lendablePercent: 0, nominalConcurrencyShares: 0 }, type: 'Exempt' },
      {},
    ),
    ...levels.map(([name, ...level]) =>
      object('prioritylevelconfigurations', 'PriorityLevelConfiguration', name, limited(...level), {}),
    ),
    ...schemas.map(([name, level, ...schema]) =>
      object('flowschemas', 'FlowSchema', name, schemaSpec(level, ...schema), { conditions: [found(level, now)] }),
    ),
  ];
}

function object(
  resource: BootstrapObject['resource'],
  kind: string,
  name: string,
  spec: FlowSchemaSpec | PriorityLevelConfigurationSpec,
  status: object,
): BootstrapObject {
  const metadata = { annotations: { 'apf.kubernetes.io/autoupdate-spec': 'true' }, generation: 1, name };
  return {
    group: FLOW_CONTROL_GROUP,
    resource,
    object: { apiVersion: `${FLOW_CONTROL_GROUP}/v1`, kind, metadata, spec, status } as unknown as KubeObject,
  };
}

function limited(
  nominalConcurrencyShares: number,
  lendablePercent: number,
  queues?: number,
  handSize?: number,
): PriorityLevelConfigurationSpec {
  const limitResponse =
    queues === undefined
      ? { type: 'Reject' }
      : { queuing: { handSize, queueLengthLimit: QUEUE_LENGTH, queues }, type: 'Queue' };
  return { limited: { lendablePercent, limitResponse, nominalConcurrencyShares }, type: 'Limited' };
}

function schemaSpec(
  level: string,
  matchingPrecedence: number,
  flows: string,
  subjects: string,
  ...rules: readonly string[]
): FlowSchemaSpec {
  const all = rules.length === 0 ? ['* * * cluster', '* *'] : rules;
  const nonResourceRules = all
    .filter((rule) => rule.split(' ').length === 2)
    .map((rule) => ({ nonResourceURLs: rule.split(' ')[1].split(','), verbs: rule.split(' ')[0].split(',') }));
  const resourceRules = all.filter((rule) => rule.split(' ').length > 2).map(resourceRule);
  const parts = {
    ...(nonResourceRules.length > 0 ? { nonResourceRules } : {}),
    ...(resourceRules.length > 0 ? { resourceRules } : {}),
  };
  return {
    ...(flows === '' ? {} : { distinguisherMethod: { type: flows } }),
    matchingPrecedence,
    priorityLevelConfiguration: { name: level },
    rules: [{ ...parts, subjects: subjects.split(' ').map(subjectOf) }],
  };
}

function resourceRule(rule: string): {
  apiGroups: string[];
  clusterScope?: boolean;
  namespaces: string[];
  resources: string[];
  verbs: string[];
} {
  const [verbs, group, resources, scope] = rule.split(' ');
  return {
    apiGroups: [group === 'core' ? '' : group],
    ...(scope === 'cluster' ? { clusterScope: true } : {}),
    namespaces: ['*'],
    resources: resources.split(','),
    verbs: verbs.split(','),
  };
}

/** Parses a subject such as 'group:system:nodes'. ServiceAccounts are in kube-system. */
function subjectOf(text: string): Subject {
  const name = text.slice(text.indexOf(':') + 1);
  if (text.startsWith('account:'))
    return { kind: 'ServiceAccount', serviceAccount: { name, namespace: 'kube-system' } };
  return text.startsWith('user:') ? { kind: 'User', user: { name } } : { group: { name }, kind: 'Group' };
}

function found(level: string, lastTransitionTime: string): object {
  return {
    lastTransitionTime,
    message: `This FlowSchema references the PriorityLevelConfiguration object named "${level}" and it exists`,
    reason: 'Found',
    status: 'False',
    type: 'Dangling',
  };
}
