// Advice that depends on more than a problem's cause.
import type { ActionRecord } from '../../../../protocol/index.ts';
import { isCordoned } from '../../../../read-cluster/nodes.ts';
import { objectsOf, splitObjectKey } from '../../../../read-cluster/objects.ts';
import type { World } from '../../../state/index.ts';
import type { ClusterProblem } from './diagnose.ts';
import type { RequestSigns, Stop } from './request-signs.ts';

/** Whether the host that DNS doesn't know is a Service that the user has deleted, so that its name is no typo. */
export function isDeletedService({ host = '', callers }: Stop, actions: readonly ActionRecord[]): boolean {
  const caller = callers?.at(-1);
  const [name, namespace = caller ? splitObjectKey(caller).namespace : 'default'] = host.split('.');
  const last = actions.findLast(({ subjects }) => subjects.includes(`services/${namespace}/${name}`));
  return last?.kind === 'delete' || last?.params['verb'] === 'deleted';
}

/** The kubectl command that the problem's text tells the user to run, if it has one. */
export function advisedCommand({ cause, signs }: ClusterProblem, world: World): string | undefined {
  if (cause.id === 'dnsDown' && (signs as RequestSigns).stop.service === undefined)
    return 'kubectl apply -f examples/dns.yaml';
  const node = cause.id === 'cordon' && objectsOf(world, 'nodes').find(isCordoned);
  return node ? `kubectl uncordon ${node.object.metadata.name}` : undefined;
}
