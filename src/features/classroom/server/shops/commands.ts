// The activity's cluster, and the commands that the server runs in it.
import type { RoundId } from '../../../../protocol/host/class-shops.ts';
import { freshSession, type LoggedCommand, type SessionFile, type SimulationCommand } from '../../../../protocol/index.ts';
import type { ApplyCommand, TrafficCommand } from '../../../../protocol/commands/commands.ts';
import { emptyCluster } from '../../../../protocol/scenarios/topology.ts';
import { STUDENT_LABEL, STUDENT_PREFIX } from '../../../../simulation/cluster/api.ts';
import { CPU_MS_PER_REQUEST, IMAGES, PEAK_RATE, ROUNDS, SHOP_PORT } from '../../logic/shops/rounds.ts';
import { CART_PORT } from '../../logic/shops/shop-manifest.ts';

const nodes = emptyCluster.nodes.map((node) => ({ ...node, cpu: '64', memory: '256Gi', pods: 250 }));
export const NODE_NAMES = nodes.map(({ name }) => name);

const shop = {
  startupSeconds: 0,
  cpuMsPerRequest: CPU_MS_PER_REQUEST,
  // A call for each request would count against the student's limit of 25 per second.
  calls: [{ address: `cart:${CART_PORT}`, keepAlive: true }],
};
const behaviors = [
  { ...shop, image: IMAGES.shop, port: SHOP_PORT },
  { ...shop, image: IMAGES.broken, port: SHOP_PORT + 1 },
  { image: IMAGES.cart, port: CART_PORT, startupSeconds: 0 },
];

/** A round's cluster, without any shops. */
export function roundSession(seed: string): SessionFile {
  const session = freshSession(seed, { ...emptyCluster, name: 'Keep your shop alive', nodes });
  return { ...session, commands: [{ atUs: 0, command: { type: 'behavior', behaviors, isSetup: true } }] };
}

export function createQuota(round: RoundId, namespace: string): ApplyCommand {
  const { pods, cpu } = ROUNDS[round].quota;
  const manifest = `apiVersion: v1
kind: ResourceQuota
metadata: {name: shop}
spec:
  hard: {pods: "${pods}"${cpu ? `, limits.cpu: ${cpu}m` : ''}}
`;
  return { type: 'apply', namespace, manifest };
}

export const sendUsers = (namespace: string, requestsPerSecond: number): TrafficCommand => ({
  type: 'traffic',
  service: `${namespace}/shop`,
  requestsPerSecond,
});

/** Admission control refuses a change from any client: the page, a student's own kubectl, or their pod. */
const LOCK = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: shops-locked}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE, UPDATE, DELETE], resources: ["*/*"], scope: Namespaced}
  validations:
  - expression: "!request.userInfo.username.matches('^(system:serviceaccount:)?${STUDENT_PREFIX}')"
    reason: Forbidden
    message: "the failure tests your shop as you prepared it. You can change it again when your teacher starts the next try"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: shops-locked}
spec:
  policyName: shops-locked
  validationActions: [Deny]
  matchResources:
    namespaceSelector:
      matchLabels: {${STUDENT_LABEL}: "true"}
`;

/** Whether this is the first of the `failureCommands`. */
export const startsFailure = ({ command }: LoggedCommand): boolean => command.type === 'apply' && command.manifest === LOCK;

/** Locks the shops, and causes a round's failure. Only the first round uses `node`. */
export function failureCommands(round: RoundId, namespaces: readonly string[], node: string): SimulationCommand[] {
  const failures: Record<RoundId, SimulationCommand[]> = {
    power: [{ type: 'fault', fault: 'power-off', target: node }],
    release: namespaces.map((id) => ({ type: 'kubectl', line: `set image deployment/shop shop=${IMAGES.broken} -n ${id}` })),
    load: namespaces.map((id) => sendUsers(id, PEAK_RATE)),
  };
  return [{ type: 'apply', manifest: LOCK, isSetup: true }, ...failures[round]];
}
