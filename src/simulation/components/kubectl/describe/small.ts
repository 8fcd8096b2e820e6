import { compareStrings, sortedEntries } from '../../../apimachinery/equality.ts';
import { httpTime } from '../../../apimachinery/http-time.ts';
import { selectorFromSet } from '../../../apimachinery/labels.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { isStatusFailure } from '../../../apimachinery/status.ts';
import type { Process } from '../../../engine/index.ts';
import { builtIn } from '../arguments/mapping.ts';
import type { Session } from '../session.ts';
import type { Describer } from './describer.ts';
import { describeEvents } from './events.ts';
import type { Lines } from './lines.ts';
import { limitRows } from './policy.ts';

function identity({ metadata }: KubeObject, lines: Lines): void {
  lines.line(`Name:\t${metadata.name}`);
  if (metadata.namespace) lines.line(`Namespace:\t${metadata.namespace}`);
  lines.labels(0, metadata.labels);
  lines.annotations(metadata.annotations);
}

/** Source: kubectl describe, describeConfigMap. */
export const describeConfigMap: Describer = function* (session, object, lines, { showEvents }) {
  identity(object, lines);
  lines.raw('\nData\n====\n');
  for (const [key, value] of sortedEntries<string>(object.data)) lines.raw(`${key}:\n----\n${value}\n\n`);
  lines.raw('\nBinaryData\n====\n');
  for (const [key, value] of sortedEntries<string>(object.binaryData))
    lines.raw(`${key}: ${decodedLength(value)} bytes\n`);
  lines.raw('\n');
  if (showEvents) yield* describeEvents(session, object, lines);
};

/** Returns the decoded size of base64 text in bytes. */
const decodedLength = (text: string): number => Math.floor((text.replace(/=+$/, '').length * 3) / 4);

/** Source: kubectl describe, describeSecret. */
export function* describeSecret(_session: Session, object: KubeObject, lines: Lines): Process<void> {
  identity(object, lines);
  lines.raw(`\nType:\t${object.type ?? ''}\n\nData\n====\n`);
  for (const [key, value] of sortedEntries<string>(object.data))
    lines.raw(
      `${key}:\t${key === 'token' && object.type === 'kubernetes.io/service-account-token' ? value : `${decodedLength(value)} bytes`}\n`,
    );
}

/** Source: kubectl describe, describeService. */
export const describeService: Describer = function* (session, object, lines, { showEvents }) {
  const { spec, status, metadata } = object;
  identity(object, lines);
  lines.line(`Selector:\t${selectorFromSet(spec.selector ?? {}).toString() || '<none>'}`);
  lines.line(`Type:\t${spec.type}`);
  if (spec.ipFamilyPolicy) lines.line(`IP Family Policy:\t${spec.ipFamilyPolicy}`);
  lines.line(`IP Families:\t${spec.ipFamilies?.join(',') || '<none>'}`);
  lines.line(`IP:\t${spec.clusterIP ?? ''}`);
  lines.line(`IPs:\t${spec.clusterIPs?.join(',') || '<none>'}`);
  if (spec.externalIPs?.length > 0) lines.line(`External IPs:\t${spec.externalIPs.join(',')}`);
  if (spec.loadBalancerIP) lines.line(`Desired LoadBalancer IP:\t${spec.loadBalancerIP}`);
  if (spec.externalName) lines.line(`External Name:\t${spec.externalName}`);
  const ingress = (status?.loadBalancer?.ingress ?? []) as readonly { ip?: string; hostname?: string }[];
  if (ingress.length > 0)
    lines.line(`LoadBalancer Ingress:\t${ingress.map(({ ip, hostname }) => ip ?? hostname).join(', ')}`);
  const slices = yield* session.list(builtIn('discovery.k8s.io', 'endpointslices'), metadata.namespace!, {
    labelSelector: `kubernetes.io/service-name=${metadata.name}`,
  });
  for (const port of (spec.ports ?? []) as readonly Port[])
    describePort(port, isStatusFailure(slices) ? [] : (slices as readonly KubeObject[]), lines);
  lines.line(`Session Affinity:\t${spec.sessionAffinity ?? ''}`);
  if (spec.externalTrafficPolicy) lines.line(`External Traffic Policy:\t${spec.externalTrafficPolicy}`);
  if (spec.internalTrafficPolicy) lines.line(`Internal Traffic Policy:\t${spec.internalTrafficPolicy}`);
  if (spec.healthCheckNodePort) lines.line(`HealthCheck NodePort:\t${spec.healthCheckNodePort}`);
  if (spec.loadBalancerSourceRanges?.length > 0)
    lines.line(`LoadBalancer Source Ranges:\t${spec.loadBalancerSourceRanges.join(',')}`);
  if (spec.trafficDistribution && session.release.has('PreferSameTrafficDistribution'))
    lines.line(`Traffic Distribution:\t${spec.trafficDistribution}`);
  if (showEvents) yield* describeEvents(session, object, lines);
};

interface Port {
  readonly name?: string;
  readonly port: number;
  readonly protocol: string;
  readonly targetPort?: number | string;
  readonly nodePort?: number;
  readonly appProtocol?: string;
}

function describePort(port: Port, slices: readonly KubeObject[], lines: Lines): void {
  const name = port.name || '<unset>';
  lines.line(`Port:\t${name}\t${port.port}/${port.protocol}`);
  lines.line(`TargetPort:\t${port.targetPort ?? ''}/${port.protocol}`);
  if (port.appProtocol && lines.release.has('DescribesAppProtocol')) lines.line(`AppProtocol:\t${port.appProtocol}`);
  if (port.nodePort) lines.line(`NodePort:\t${name}\t${port.nodePort}/${port.protocol}`);
  lines.line(`Endpoints:\t${endpointsText(port, slices)}`);
}

const MAX_SHOWN = 3;

function endpointsText(port: Port, slices: readonly KubeObject[]): string {
  if (slices.length === 0) return '<none>';
  const texts = slices.flatMap((slice) => {
    const found = (slice.ports as readonly { name?: string; port: number }[] | undefined)?.find(
      (one) => (one.name ?? '') === (port.name ?? ''),
    );
    const ready = (
      (slice.endpoints ?? []) as readonly { addresses: string[]; conditions?: { ready?: boolean } }[]
    ).filter(({ conditions }) => conditions?.ready !== false);
    return found ? ready.map(({ addresses }) => `${addresses[0]}:${found.port}`) : [];
  });
  const shown = texts.slice(0, MAX_SHOWN).join(',');
  return texts.length > MAX_SHOWN ? `${shown} + ${texts.length - MAX_SHOWN} more...` : shown;
}

/** Source: kubectl describe, describeServiceAccount. */
export const describeServiceAccount: Describer = function* (session, object, lines, { showEvents }) {
  identity(object, lines);
  const isBrief = session.release.has('NoSecretsColumn');
  const secrets = isBrief ? [] : yield* session.list(builtIn('', 'secrets'), object.metadata.namespace!);
  const known = new Set(
    isStatusFailure(secrets) ? [] : (secrets as readonly KubeObject[]).map(({ metadata }) => metadata.name),
  );
  const names = (list: readonly { name: string }[] | undefined): string =>
    (list ?? []).map(({ name }) => (isBrief || known.has(name) ? name : `${name} (not found)`)).join('\n\t') ||
    '<none>';
  const tokens = isStatusFailure(secrets)
    ? []
    : (secrets as readonly KubeObject[])
        .filter((secret) => isTokenOf(secret, object))
        .map(({ metadata }) => metadata.name!);
  lines.line(`Image pull secrets:\t${names(object.imagePullSecrets)}`);
  if (!isBrief) lines.line(`Mountable secrets:\t${names(object.secrets)}`);
  if (!isBrief) lines.line(`Tokens:\t${tokens.sort(compareStrings).join('\n\t') || '<none>'}`);
  if (showEvents) yield* describeEvents(session, object, lines);
};

const isTokenOf = ({ type, metadata }: KubeObject, account: KubeObject): boolean =>
  type === 'kubernetes.io/service-account-token' &&
  metadata.annotations?.['kubernetes.io/service-account.name'] === account.metadata.name &&
  metadata.annotations?.['kubernetes.io/service-account.uid'] === account.metadata.uid;

/** Source: kubectl describe, describeNamespace. */
export function* describeNamespace(session: Session, object: KubeObject, lines: Lines): Process<void> {
  identity(object, lines);
  lines.line(`Status:\t${object.status?.phase ?? ''}`);
  conditions((object.status?.conditions ?? []) as readonly Condition[], lines);
  const { name } = object.metadata;
  const quotas = yield* session.list(builtIn('', 'resourcequotas'), name!);
  if (isStatusFailure(quotas) || quotas.length === 0) lines.raw('\nNo resource quota.\n');
  else quotaTables(quotas as readonly KubeObject[], lines);
  const ranges = yield* session.list(builtIn('', 'limitranges'), name!);
  if (isStatusFailure(ranges) || ranges.length === 0) lines.raw('\nNo LimitRange resource.\n');
  else limitTable(ranges as readonly KubeObject[], lines);
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly lastTransitionTime?: string;
  readonly reason?: string;
  readonly message?: string;
}

/** Prints a namespace's conditions, which explain what blocks its deletion. */
function conditions(list: readonly Condition[], lines: Lines): void {
  if (list.length === 0) return;
  lines.line('Conditions:');
  lines.at(1, 'Type\tStatus\tLastTransitionTime\tReason\tMessage');
  lines.at(1, '----\t------\t------------------\t------\t-------');
  for (const { type, status, lastTransitionTime, reason = '', message = '' } of list)
    lines.at(1, [type, status, httpTime(lastTransitionTime), reason, message].join('\t'));
}

/** Source: kubectl describe, DescribeResourceQuotas. */
function quotaTables(quotas: readonly KubeObject[], lines: Lines): void {
  lines.raw('\nResource Quotas\n');
  for (const quota of quotas) {
    lines.raw(`  Name:\t${quota.metadata.name}\n`);
    scopeLines(quota, '  ', lines);
    lines.raw('  Resource\tUsed\tHard\n  --------\t---\t---\n');
    for (const [name, hard] of sortedEntries(quota.status?.hard))
      lines.at(1, `${name}\t${quota.status?.used?.[name] ?? '0'}\t${hard}`);
  }
}

const scopeHelp = new Map([
  [
    'Terminating',
    'Matches all pods that have an active deadline. These pods have a limited lifespan on a node before being actively terminated by the system.',
  ],
  [
    'NotTerminating',
    'Matches all pods that do not have an active deadline. These pods usually include long running pods whose container command is not expected to terminate.',
  ],
  [
    'BestEffort',
    'Matches all pods that do not have resource requirements set. These pods have a best effort quality of service.',
  ],
  [
    'NotBestEffort',
    'Matches all pods that have at least one resource requirement set. These pods have a burstable or guaranteed quality of service.',
  ],
]);

function scopeLines(quota: KubeObject, indent: string, lines: Lines): void {
  const scopes = [...((quota.spec?.scopes ?? []) as readonly string[])].sort(compareStrings);
  if (scopes.length === 0) return;
  lines.raw(`${indent}Scopes:\t${scopes.join(', ')}\n`);
  for (const scope of scopes)
    if (scopeHelp.has(scope)) lines.raw(`${indent === '' ? ' ' : indent}* ${scopeHelp.get(scope)}\n`);
}

function limitTable(ranges: readonly KubeObject[], lines: Lines): void {
  lines.raw('\nResource Limits\n Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio\n');
  lines.raw(' ----\t--------\t---\t---\t---------------\t-------------\t-----------------------\n');
  for (const range of ranges) for (const row of limitRows(range)) lines.raw(` ${row}\n`);
}

/** Source: kubectl describe, describeQuota. */
export function* describeResourceQuota(_session: Session, object: KubeObject, lines: Lines): Process<void> {
  lines.line(`Name:\t${object.metadata.name}`);
  lines.line(`Namespace:\t${object.metadata.namespace}`);
  scopeLines(object, '', lines);
  lines.line('Resource\tUsed\tHard');
  lines.line('--------\t----\t----');
  for (const [name, hard] of sortedEntries(object.status?.hard))
    lines.line(`${name}\t${object.status?.used?.[name] ?? '0'}\t${hard}`);
}
