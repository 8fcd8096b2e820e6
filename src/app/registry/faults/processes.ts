import type { ActorRecord } from '../../../protocol/index.ts';
import { store } from '../../state/index.ts';
import { statusesOf } from '../stand-ins/containers.ts';
import type { Fault, FaultArguments, Faults, Subject } from './fault.ts';

/** Offers a fault for a process that is in one of these states, on a machine that has power. */
const whenState =
  (...states: readonly ActorRecord['state'][]) =>
  ({ process }: Subject): readonly FaultArguments[] =>
    process && states.includes(process.state) && store().world.get('machines', process.machine)?.powered !== false
      ? [{ target: process.id }]
      : [];

export const processFaults = {
  freeze: { icon: 'freeze', inject: whenState('running') },
  thaw: { repair: whenState('frozen') },
  crash: { icon: 'break', danger: true, inject: whenState('running', 'frozen') },
  restart: { inject: whenState('running', 'frozen') },
  stop: { icon: 'stop', danger: true, inject: whenState('running', 'frozen') },
  start: { repair: whenState('stopped') },
  'set-controllers': {},
} satisfies Faults;

/** The target is `namespace/pod/container`. */
const onContainers: Fault = {
  inject: ({ pod }) => {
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
  },
  nameOf: (target) => target.split('/')[1] ?? target,
};

export const containerFaults = {
  'crash-container': { ...onContainers, icon: 'container' },
  'hang-container': { ...onContainers, icon: 'pause' },
} satisfies Faults;
