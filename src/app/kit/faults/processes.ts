import type { ActorRecord, ContainerReading } from '../../../protocol/index.ts';
import { isPoweredOff } from '../../../read-cluster/nodes.ts';
import { store } from '../../state/index.ts';
import { statusesOf } from '../../../read-cluster/containers.ts';
import type { FaultArguments, Faults, FaultSubject } from './fault.ts';

/** Offers a fault for a process that is in one of these states, on a machine that has power. */
const whenState =
  (...states: readonly ActorRecord['state'][]) =>
  ({ process }: FaultSubject): readonly FaultArguments[] =>
    process && states.includes(process.state) && !isPoweredOff(store().world, process.machine)
      ? [{ target: process.id }]
      : [];

export const processFaults = {
  freeze: { icon: 'freeze', inject: whenState('running') },
  thaw: { repair: whenState('frozen') },
  crash: { icon: 'break', danger: true, inject: whenState('running', 'frozen') },
  restart: { inject: whenState('running', 'frozen') },
  stop: { shortcut: 'P', icon: 'stop', danger: true, inject: whenState('running', 'frozen') },
  start: { shortcut: 'P', repair: whenState('stopped') },
  'set-controllers': {},
} satisfies Faults;

/** The target is `namespace/pod/container`. */
function runningContainers({ pod }: FaultSubject): readonly FaultArguments[] {
  if (!pod) return [];
  const { metadata, spec } = pod.object;
  const containers: readonly { readonly name: string }[] = spec?.containers ?? [];
  // The runtime has to be there to do it, and the container has to run.
  const { world } = store();
  const { runtime = 'containerd' } = world.get('machines', spec?.nodeName) ?? {};
  if (world.get('actors', `${spec?.nodeName}/${runtime}`)?.state === 'stopped') return [];
  const statuses = statusesOf(pod).filter(({ state }) => state?.running);
  return containers
    .filter(({ name }) => statuses.some((status) => status.name === name))
    .map(({ name }) => ({ target: `${metadata.namespace}/${metadata.name}/${name}` }));
}

function hangs({ target }: FaultArguments): boolean {
  const reading = store().world.get('readings', `pods/${target}`) as ContainerReading | undefined;
  return reading?.hangs === true && !reading.exit;
}

const nameOf = (target: string): string => target.split('/')[1] ?? target;

export const containerFaults = {
  'crash-container': { nameOf, icon: 'container', inject: runningContainers },
  'hang-container': { nameOf, icon: 'pause', inject: (pod) => runningContainers(pod).filter((one) => !hangs(one)) },
  'resume-container': { nameOf, repair: (pod) => runningContainers(pod).filter(hangs) },
} satisfies Faults;
