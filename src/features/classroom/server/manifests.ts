import { STUDENT_LABEL, STUDENT_ROLE } from '../../../simulation/cluster/api.ts';

/** For a student's container that has no limit, in millicores. */
export const DEFAULT_CPU_LIMIT = 500;
const RBAC = 'rbac.authorization.k8s.io';

/** Closes what a namespace administrator could use against other namespaces and Pod Security doesn't cover. */
const policy = (name: string, resource: string, expression: string, message: string): string => `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: ${name}}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [${resource}]}
  validations:
  - {expression: "${expression}", message: "${message}"}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: ${name}}
spec:
  policyName: ${name}
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchLabels: {${STUDENT_LABEL}: "true"}
---`;

/** The objects that all students share. */
export const CLASS_MANIFEST = `${policy(
  'student-services',
  'services',
  '!has(object.spec.externalIPs) || size(object.spec.externalIPs) == 0',
  "students can't set externalIPs, which would redirect other people's traffic",
)}${policy(
  'student-pods',
  'pods',
  '!has(object.spec.priority) || object.spec.priority <= 0',
  "students can't raise a pod's priority, which would preempt other people's pods",
)}
apiVersion: ${RBAC}/v1
kind: ClusterRole
metadata: {name: "${STUDENT_ROLE}"}
rules:
- {apiGroups: [""], resources: [nodes, namespaces, persistentvolumes], verbs: [get, list, watch]}
- {apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [get, list, watch]}
- {apiGroups: [metrics.k8s.io], resources: [nodes], verbs: [get, list]}
`;

const binding = (kind: string, metadata: string, role: string, id: string): string => `apiVersion: ${RBAC}/v1
kind: ${kind}
metadata: ${metadata}
roleRef: {apiGroup: ${RBAC}, kind: ClusterRole, name: "${role}"}
subjects:
- {apiGroup: ${RBAC}, kind: User, name: ${id}}
`;

/** Gives a student their namespace. */
export const roleBindingManifest = (id: string): string =>
  binding('RoleBinding', `{name: student, namespace: ${id}}`, 'admin', id);

/** A student's objects. The RoleBinding comes last, so that the limits exist before the student has access. */
export const studentManifest = (id: string): string => `apiVersion: v1
kind: Namespace
metadata:
  name: ${id}
  labels: {${STUDENT_LABEL}: "true", pod-security.kubernetes.io/enforce: baseline}
---
apiVersion: v1
kind: LimitRange
metadata: {name: student, namespace: ${id}}
spec:
  limits:
  - type: Container
    defaultRequest: {cpu: 10m, memory: 16Mi}
    default: {cpu: ${DEFAULT_CPU_LIMIT}m, memory: 512Mi}
    max: {cpu: "1", memory: 1Gi}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: student, namespace: ${id}}
spec:
  hard:
    pods: "10"
    requests.cpu: "1"
    requests.memory: 1Gi
    requests.storage: 10Gi
    persistentvolumeclaims: "4"
    services: "10"
    services.nodeports: "3"
    services.loadbalancers: "1"
    configmaps: "20"
    secrets: "20"
    count/pods: "40"
    count/deployments.apps: "10"
    count/replicasets.apps: "50"
    count/statefulsets.apps: "5"
    count/daemonsets.apps: "2"
    count/jobs.batch: "20"
    count/cronjobs.batch: "5"
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: cross-namespace-affinity, namespace: ${id}}
spec:
  hard: {pods: "0"}
  scopes: [CrossNamespacePodAffinity]
---
${binding('ClusterRoleBinding', `{name: ${id}}`, STUDENT_ROLE, id)}---
${roleBindingManifest(id)}`;
