// Why a traced request stopped. The rows are like those in `diagnosis/causes.ts`, and their texts are with theirs.
import { always, type CauseRule, QUIET, row } from '../../../../diagnosis/causes.ts';
import { portsOf } from '../../../../read-cluster/endpoints.ts';
import { isActive } from '../../../../read-cluster/pods.ts';
import type { RequestSigns } from './request-signs.ts';

const EFFECT = { isEffect: true } as const;
const UNPLACED = { isUnplaced: true } as const;
const UNCONFIRMED = { ...UNPLACED, isUnconfirmed: true } as const;
const VAGUE = { ...UNPLACED, isGeneral: true } as const;
const SERVICE = 'describe service {{name}}{{ns}}';
const SELECTED = 'get pods -l {{selector}} -o wide{{ns}}';
const POLICY = 'describe networkpolicy {{policy}}{{ns}}';
const SYSTEM = 'get pods -n kube-system';

const isEmpty = ({ service, hasEndpoints }: RequestSigns): boolean => service !== undefined && !hasEndpoints;
const isUnselected = (signs: RequestSigns): boolean => isEmpty(signs) && signs.selected.length === 0;

/** The rows down to `recovering` are about the cluster as it is now, so that a cause ends when it's fixed. */
export const requestCauses: readonly CauseRule<RequestSigns>[] = [
  row('policy', ['network', 'network-policies', POLICY], ({ values }) => values['policy'], UNPLACED),
  row(
    'unknownName',
    ['network', 'names-stay', 'get services -A'],
    ({ stop }) => stop.host && stop.outcome === 'error' && !stop.unrouted,
    UNCONFIRMED,
  ),
  row('dnsDown', ['network', 'names-stay', SYSTEM], ({ stop }) => stop.host, UNCONFIRMED),
  row('noRoute', ['network', 'doors', 'describe ingress -A'], ({ stop }) => stop.unrouted, UNCONFIRMED),
  row('noService', ['network', 'names-stay', 'get services{{ns}}'], ({ stop, service }) => stop.service && !service),
  row('staleRules', ['network', 'kube-proxy', SERVICE], ({ isStale }) => isStale),
  row('selector', ['network', 'names-stay', 'get pods --show-labels{{ns}}'], (signs) => {
    return isUnselected(signs) && signs.workloads.length === 0;
  }),
  row('scaledToZero', ['app', 'names-stay', 'get deployments,statefulsets{{ns}}'], (signs) => {
    return isUnselected(signs) && signs.workloads.every(({ object }) => object['spec'].replicas === 0);
  }),
  row('deadEndpoint', ['network', 'node-dies', SELECTED], ({ isTargetOff }) => isTargetOff, EFFECT),
  row('rebooted', ['network', 'brain-stops', SELECTED], ({ isTargetRebooted }) => isTargetRebooted, EFFECT),
  row('noEndpoints', ['network', 'probes', SELECTED], (signs) => isEmpty(signs) && !signs.isWrongPort, EFFECT),
  row('deadEntry', ['network', 'node-dies', 'get nodes'], ({ deadEntries }) => deadEntries.length, EFFECT),
  row('servicePort', ['network', 'names-stay', SERVICE], ({ stop, service }) => {
    const ports = portsOf(service);
    return service && stop.rule === 'none' && !ports.some(({ port, nodePort }) => [port, nodePort].includes(stop.port));
  }),
  row('localPolicy', ['network', 'doors', SERVICE], ({ stop }) => stop.rule === 'drop', UNCONFIRMED),
  row(
    'cutOff',
    ['network', 'line-cut', SELECTED],
    ({ stop, isTargetCut }) => stop.outcome === 'timeout' && isTargetCut,
  ),
  row(
    'noAnswer',
    ['network', 'probes', SELECTED],
    ({ stop, isTargetHung }) => isTargetHung && stop.outcome !== 'refused',
    EFFECT,
  ),
  row('targetPort', ['network', 'names-stay', SERVICE], ({ stop, service, isWrongPort }) => {
    return service && isWrongPort && (stop.outcome === 'refused' || stop.rule === 'reject');
  }),
  row(
    'podStopped',
    ['history', 'deployment', SELECTED],
    ({ stop, target }) => stop.rule === 'chosen' && (!target || !isActive(target)),
    QUIET,
  ),
  row(
    'notListening',
    ['network', 'probes', SELECTED],
    ({ stop, isTargetDown }) => isTargetDown && stop.outcome === 'refused',
    { ...EFFECT, ...QUIET },
  ),
  row(
    'recovering',
    ['network', 'names-stay', 'get endpointslices{{ns}}'],
    ({ stop, isOutdated, isTargetDown }) => isOutdated || isTargetDown || stop.rule === 'reject',
    { ...VAGUE, ...QUIET },
  ),
  row(
    'httpError',
    ['network', 'names-stay', 'logs {{target}} --tail=10{{ns}}'],
    ({ stop, target }) => target && stop.status,
    UNPLACED,
  ),
  row('overload', ['history', 'scale-out', 'top pods{{ns}}'], ({ stop, service, target }) => {
    return service && target && stop.outcome === 'timeout' && !stop.blocked;
  }),
  row('unknown', ['network', 'names-stay', 'get endpointslices{{ns}}'], always, {
    ...VAGUE,
    isQuiet: ({ stop }) => !stop.service,
  }),
];

/** For requests in a cluster that is too large for the page to have its pods. */
export const unknownCause = requestCauses.at(-1)!;
