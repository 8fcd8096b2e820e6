// What ends a stuck recovery from a node's failure.
import type { Volume } from 'kubernetes-types/core/v1.d.ts';
import type { ActionRecord, Change, ObjectRecord } from '../../../../protocol/index.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { isOutOfService, isPoweredOff } from '../../../../read-cluster/nodes.ts';
import { isReady, objectsOf } from '../../../../read-cluster/objects.ts';
import { OUT_OF_SERVICE_TAINT } from '../../../../read-cluster/obstacles.ts';
import { nodeNameOf } from '../../../../read-cluster/pods.ts';
import { translate, type Language } from '../../../i18n/index.ts';
import { addNodeStep, canAddNode } from '../../../kit/changes/add-node.ts';
import { runSteps } from '../../../kit/changes/steps.ts';
import type { Stall } from '../../../kit/steps/stalls.ts';
import { kubectl } from '../../../kit/gestures/actions.ts';
import { stepOf } from '../../../kit/steps/names.ts';
import { mayChange, store } from '../../../state/index.ts';
import type { Action } from '../../document/model.ts';
import { orphanOf } from '../focus.ts';
import type { Situation } from '../situation.ts';

/** An offer, with the command that it runs. */
type Remedy = Action & { readonly line: string };

function taint(node: string, suffix: string, label: string): Remedy | undefined {
  const line = `kubectl taint node ${node} ${OUT_OF_SERVICE_TAINT}${suffix}`;
  return mayChange(`nodes/${node}`) ? { label, line, run: () => kubectl(line) } : undefined;
}

/**
 * The taint that releases a node's pods and disks, if the node is powered off. On a node that still runs, it could give
 * a disk two writers. Source: the docs on non-graceful node shutdown.
 */
export function confirmOff(node: string, language: Language): Remedy | undefined {
  const { world } = store();
  if (!isPoweredOff(world, node) || isOutOfService(world.object(`nodes/${node}`))) return undefined;
  return taint(node, '=nodeshutdown:NoExecute', translate('stalls', language)('confirm', { node }));
}

/** That taint, if the action waits for it. */
export function confirmation(action: ActionRecord | undefined, { facts, language }: Situation): Remedy | undefined {
  const pod = action?.wait?.obstacle === 'unconfirmed' && store().world.object(action.wait.objects[0]!);
  const stall = action && facts.stalls?.get(action.id);
  return confirmOff(pod ? nodeNameOf(pod) : stall?.cause === 'disk' ? stall.node : '', language);
}

/** Removes that taint from a node that is Ready again. */
export function reinstatement(language: Language): Remedy | undefined {
  const node = objectsOf(store().world, 'nodes').find((one) => isReady(one) && isOutOfService(one))?.object.metadata
    .name;
  return node ? taint(node, '-', translate('next', language)('untaint', { node })) : undefined;
}

/** A new node, where the pods lack only a place to run. */
export function newNode({ cause, values: { zone = '' } }: Stall, language: Language): Action | undefined {
  const peer =
    cause === 'zone'
      ? store()
          .topology.getState()
          ?.nodes.find((one) => one.zone === zone)?.name
      : undefined;
  if (!(peer ?? /^(room|noNodes)$/.test(cause)) || !canAddNode()) return undefined;
  const label = peer ? translate('stalls', language)('addNode', { zone }) : translate('next', language)('addNode');
  return { label, run: () => void runSteps([addNodeStep(peer)]) };
}

/** An object as it was before its first change in the second from `atUs` on. */
export function versionAt(key: string, atUs = Infinity): ObjectRecord | undefined {
  const changes = store().world.between(atUs - 1, atUs + SECOND_US) as readonly Change[];
  return changes.find((one) => one.key === key && one.before)?.before as ObjectRecord | undefined;
}

/** Runs a lost pod that had no controller again, in a Deployment of the same name. */
export function deployment(action: ActionRecord, { facts, language }: Situation): Action | undefined {
  const [{ world }, key] = [store(), orphanOf(action, facts)];
  const pod = key && (world.object(key) ?? versionAt(key, stepOf(action, 'evicted')?.atUs))?.object;
  if (!pod || pod['spec'].restartPolicy !== 'Always' || !mayChange(key)) return undefined;
  const [{ name = '', namespace, labels = { app: name } }, spec] = [pod.metadata, pod['spec']];
  // The API server adds the ServiceAccount's token to each pod.
  const withoutToken = (_: string, value: unknown): unknown =>
    Array.isArray(value) ? value.filter((one: Partial<Volume>) => !one.name?.startsWith('kube-api-access-')) : value;
  const template = { metadata: { labels }, spec: { ...spec, nodeName: undefined, ephemeralContainers: undefined } };
  const object = { metadata: { name, namespace }, spec: { selector: { matchLabels: labels }, template } };
  const manifest = JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', ...object }, withoutToken);
  const run = (): void => void store().actAndNotify({ type: 'apply', manifest }, `kubectl apply -f ${name}.yaml`);
  return { label: translate('stalls', language)('deploy', { name }), run };
}
