import { store } from '../../src/app/state/index.ts';
import { loadOf } from '../../src/app/state/queries/traffic.ts';
import type { KubeObject } from '../../src/simulation/apimachinery/meta.ts';
import {
  conditionOf,
  endpointsOf,
  hasNoNode,
  hasPower,
  isReady,
  isRunning,
  isUnschedulable,
  objectsOf,
  replicasOf,
} from './cluster.ts';
import type { Values } from './texts.ts';

const podsOn = (node: KubeObject): KubeObject[] =>
  objectsOf('pods').filter((pod) => pod['spec'].nodeName === node.metadata.name && pod['status']?.phase === 'Running');
const keyOf = ({ metadata }: KubeObject): string => `pods/${metadata.namespace}/${metadata.name}`;
const hasQueue = (pod: KubeObject): boolean => !!loadOf(store().world, keyOf(pod))?.waiting;
const readyEndpoints = (service: KubeObject): number => endpointsOf(service).filter(Boolean).length;

/** For a text of the inspector, whether it's true of the selected object. */
export const inspectorClaims: Readonly<Record<string, (values: Values, object: KubeObject) => boolean>> = {
  'panels:explain.now.readyPod': ({ node }, pod) =>
    isReady(pod) && pod['spec'].nodeName === node && hasPower(node) && !hasQueue(pod),
  'panels:explain.now.overloadedPod': (_, pod) => isReady(pod) && hasQueue(pod),
  'panels:explain.now.podStatus': ({ status }, pod) => store().world.object(keyOf(pod))!.pod!.status === status,
  'panels:explain.now.startingPod': ({ node }, pod) => !isReady(pod) && pod['spec'].nodeName === node,
  'panels:explain.now.lostPod': ({ node }, pod) => pod['spec'].nodeName === node && !hasPower(node),
  'panels:explain.now.unplaced': (_, pod) => hasNoNode(pod),
  'panels:explain.now.fitsNowhere': (_, pod) => isUnschedulable(pod),
  'panels:explain.now.offNode': (_, node) => !hasPower(node.metadata.name!),
  'panels:explain.now.unnoticedNode': (_, node) => isReady(node),
  'panels:explain.now.unreadyNode': (_, node) => conditionOf(node, 'Ready')?.status === 'False',
  'panels:explain.now.silentNode': (_, node) => conditionOf(node, 'Ready')?.status !== 'True',
  'panels:explain.now.node': ({ count }, node) =>
    isReady(node) && podsOn(node).length === count && isRunning(`${node.metadata.name}/kubelet`),
  'panels:explain.now.copies': ({ ready, wanted }, workload) => replicasOf(workload) === `${ready}/${wanted}`,
  'panels:explain.now.answers': ({ count }, service) => readyEndpoints(service) === count,
  'panels:explain.now.deadEndpoints': ({ count }, service) => readyEndpoints(service) === count,
  'panels:explain.now.nobody': (_, service) => readyEndpoints(service) === 0,
};
