import { inspectionOf } from '../../../protocol/index.ts';
import type { Fault, Faults, FaultSubject } from './fault.ts';

export const powerFaults = {
  'power-off': {
    icon: 'power',
    danger: true,
    shortcut: 'P',
    inject: ({ machine }) => (machine?.powered ? [{ target: machine.name }] : []),
  },
  'power-on': {
    shortcut: 'P',
    repair: ({ machine }) => (machine?.powered === false ? [{ target: machine.name }] : []),
  },
  shutdown: {},
  'add-node': {},
  'write-manifest': {},
  'remove-manifest': {},
} satisfies Faults;

function fill(resource: 'disk' | 'memory'): Fault {
  const isFilled = ({ machine }: FaultSubject): boolean | undefined =>
    machine?.powered && machine.role !== 'etcd' ? machine.filled?.includes(resource) === true : undefined;
  return {
    icon: resource,
    danger: true,
    inject: (subject) => (isFilled(subject) === false ? [{ target: subject.machine!.name }] : []),
    repair: (subject) => (isFilled(subject) === true ? [{ target: subject.machine!.name, percent: 0 }] : []),
  };
}

export const resourceFaults = { 'fill-disk': fill('disk'), 'fill-memory': fill('memory') } satisfies Faults;

export const cloudFaults = {
  'delete-machine': {
    icon: 'trash',
    danger: true,
    needsCloud: true,
    inject: ({ machine }) => (machine?.role === 'worker' ? [{ target: machine.name }] : []),
  },
  'set-quota': {
    icon: 'wall',
    needsCloud: true,
    inject: ({ process }) => {
      const cloud = inspectionOf(process, 'cloud');
      return cloud && cloud.machines < cloud.machineQuota ? [{ target: 'machines', limit: cloud.machines }] : [];
    },
    repair: ({ process }) => {
      const cloud = inspectionOf(process, 'cloud');
      return cloud && cloud.machines >= cloud.machineQuota ? [{ target: 'machines', limit: 2 * cloud.machines }] : [];
    },
  },
} satisfies Faults;
