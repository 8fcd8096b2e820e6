import type { LinkRecord } from '../../../protocol/index.ts';
import { store } from '../../state/index.ts';
import type { FaultArguments, Faults, FaultSubject } from './fault.ts';

const API_SERVER = 'kube-apiserver';
const SLOW_MS = 500;

/** Processes on one machine don't use the network, so that machine has no link to its own API server. */
function hasOnlyApiServer(machine: string): boolean {
  const { world } = store();
  const hosts = world.machinesByRole
    .keys('control-plane')
    .filter((name) => world.get('actors', `${name}/${API_SERVER}`));
  return hosts.length === 1 && hosts[0] === machine;
}

/** The link that matters to a subject: the one to the API server or, for an etcd member, all of them. */
function linkOf({ machine, process }: FaultSubject): readonly FaultArguments[] {
  if (machine && hasOnlyApiServer(machine.name)) return [];
  if (machine) return [{ target: machine.name, peer: machine.role === 'etcd' ? '*' : API_SERVER }];
  // A container runtime never talks to the API server.
  return process && !/^(kube-apiserver|containerd|crio|dockerd)$/.test(process.component)
    ? [{ target: process.id, peer: API_SERVER }]
    : [];
}

const faultyLinks = (): readonly LinkRecord[] => [...store().world.tables.links.values()];

const isCut = ({ target, peer = '' }: FaultArguments): boolean =>
  faultyLinks().some(({ a, b, cut }) => cut && [a, b].includes(target) && [a, b].some((end) => end.endsWith(peer)));

const endsAt = (end: string, { machine, process }: FaultSubject): boolean =>
  end === process?.id || end.split('/')[0] === machine?.name;

export const networkFaults = {
  cut: { icon: 'scissors', danger: true, inject: (subject) => linkOf(subject).filter((link) => !isCut(link)) },
  slow: { icon: 'slow', inject: (subject) => linkOf(subject).map((link) => ({ ...link, extraMs: SLOW_MS })) },
  heal: {
    repair: (subject) =>
      faultyLinks()
        .filter(({ a, b }) => endsAt(a, subject) || endsAt(b, subject))
        .map(({ a, b }) => ({ target: a, peer: b })),
  },
  drop: { nameOf: (target) => target.slice(target.lastIndexOf('/') + 1) },
} satisfies Faults;
