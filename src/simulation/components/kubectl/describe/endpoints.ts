import type { Describer } from './describer.ts';
import { describeEvents } from './events.ts';
import type { Lines } from './lines.ts';

interface Port {
  readonly name?: string;
  readonly port?: number;
  readonly protocol?: string;
}

interface Subset {
  readonly addresses?: readonly { readonly ip: string }[];
  readonly notReadyAddresses?: readonly { readonly ip: string }[];
  readonly ports?: readonly Port[];
}

function ports(list: readonly Port[], indent: string, lines: Lines): void {
  lines.raw(`${indent}Ports:\n${indent}  Name\tPort\tProtocol\n${indent}  ----\t----\t--------\n`);
  for (const { name, port, protocol } of list)
    lines.raw(`${indent}  ${name || '<unset>'}\t${port ?? '<unset>'}\t${protocol ?? 'TCP'}\n`);
}

/** Source: kubectl describe, describeEndpoints. */
export const describeEndpoints: Describer = function* (session, object, lines, { showEvents }) {
  const { metadata } = object;
  lines.header(metadata);
  lines.line('Subsets:');
  for (const { addresses = [], notReadyAddresses = [], ports: list = [] } of (object.subsets ??
    []) as readonly Subset[]) {
    lines.at(1, `Addresses:\t${addresses.map(({ ip }) => ip).join(',') || '<none>'}`);
    lines.at(1, `NotReadyAddresses:\t${notReadyAddresses.map(({ ip }) => ip).join(',') || '<none>'}`);
    if (list.length > 0) ports(list, '  ', lines);
    lines.line();
  }
  if (showEvents) yield* describeEvents(session, object, lines);
};

interface Endpoint {
  readonly addresses: readonly string[];
  readonly conditions?: { readonly ready?: boolean };
  readonly hostname?: string;
  readonly targetRef?: { readonly kind: string; readonly name: string };
  readonly nodeName?: string;
  readonly zone?: string;
}

/** Source: kubectl describe, describeEndpointSliceV1. */
export const describeEndpointSlice: Describer = function* (session, object, lines, { showEvents }) {
  const { metadata } = object;
  lines.header(metadata);
  lines.line(`AddressType:\t${object.addressType}`);
  const list = (object.ports ?? []) as readonly Port[];
  if (list.length === 0) lines.line('Ports: <unset>');
  else ports(list, '', lines);
  const endpoints = (object.endpoints ?? []) as readonly Endpoint[];
  lines.line(endpoints.length === 0 ? 'Endpoints: <none>' : 'Endpoints:');
  for (const endpoint of endpoints) one(endpoint, lines);
  if (showEvents) yield* describeEvents(session, object, lines);
};

function one({ addresses, conditions, hostname, targetRef, nodeName, zone }: Endpoint, lines: Lines): void {
  lines.at(1, `- Addresses:\t${addresses.join(',') || '<none>'}`);
  lines.at(2, 'Conditions:');
  lines.at(3, `Ready:\t${conditions?.ready ?? '<unset>'}`);
  lines.at(2, `Hostname:\t${hostname ?? '<unset>'}`);
  if (targetRef) lines.at(2, `TargetRef:\t${targetRef.kind}/${targetRef.name}`);
  lines.at(2, `NodeName:\t${nodeName ?? '<unset>'}`);
  lines.at(2, `Zone:\t${zone ?? '<unset>'}`);
}

/** Source: kubectl describe, describeIngressClassV1. */
export const describeIngressClass: Describer = function* (session, object, lines, { showEvents }) {
  const { metadata, spec } = object;
  lines.line(`Name:\t${metadata.name}`);
  lines.labels(0, metadata.labels);
  lines.annotations(metadata.annotations);
  lines.line(`Controller:\t${spec.controller}`);
  const parameters = spec.parameters as { apiGroup?: string; kind: string; name: string } | undefined;
  if (parameters) {
    lines.line('Parameters:');
    if (parameters.apiGroup) lines.at(1, `APIGroup:\t${parameters.apiGroup}`);
    lines.at(1, `Kind:\t${parameters.kind}`);
    lines.at(1, `Name:\t${parameters.name}`);
  }
  if (showEvents) yield* describeEvents(session, object, lines);
};
