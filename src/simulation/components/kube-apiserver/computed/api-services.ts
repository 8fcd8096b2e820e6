import { compareStrings } from '../../../apimachinery/equality.ts';
import type { KubeObject } from '../../../apimachinery/meta.ts';
import { sha256Hex } from '../../../apimachinery/sha256.ts';
import { API_SERVICES } from '../aggregator/extensions.ts';
import type { ServiceReference } from '../backends.ts';
import { servedGroups } from '../discovery/resources.ts';
import { laterResources } from '../discovery/unmodelled.ts';
import type { ApiServer } from '../server.ts';

/**
 * The priority of each group. A version's priority is 15 unless it's listed. Source: kubernetes v1.32
 * pkg/controlplane/apiserver/aggregator.go.
 */
const groupPriorities: Readonly<Record<string, number>> = {
  '': 18_000,
  apps: 17_800,
  'events.k8s.io': 17_750,
  'authentication.k8s.io': 17_700,
  'authorization.k8s.io': 17_600,
  autoscaling: 17_500,
  batch: 17_400,
  'certificates.k8s.io': 17_300,
  'networking.k8s.io': 17_200,
  policy: 17_100,
  'rbac.authorization.k8s.io': 17_000,
  'storage.k8s.io': 16_800,
  'apiextensions.k8s.io': 16_700,
  'admissionregistration.k8s.io': 16_700,
  'scheduling.k8s.io': 16_600,
  'coordination.k8s.io': 16_500,
  'node.k8s.io': 16_300,
  'discovery.k8s.io': 16_200,
  'flowcontrol.apiserver.k8s.io': 16_100,
};
const versionPriorities: Readonly<Record<string, number>> = {
  'v1.': 1,
  'v2.autoscaling': 30,
  'v1.flowcontrol.apiserver.k8s.io': 21,
};
/** Source: kubernetes v1.32 pkg/controlplane/controller/crdregistration. */
const CUSTOM = { groupPriorityMinimum: 1_000, versionPriority: 100 };

/**
 * Returns an APIService for every version that this server serves. Source: kubernetes v1.32
 * staging/src/k8s.io/kube-aggregator/pkg/controllers/autoregister. Differs: the APIServices of the API server's own
 * groups are computed on request, so they can't be changed or watched.
 */
export function localApiServices(server: ApiServer): readonly KubeObject[] {
  // The aggregator's own group has no APIService.
  const groups = servedGroups(
    server.resources.kinds(),
    laterResources(server.self.release),
    server.self.release,
  ).filter(({ name }) => name !== 'apiregistration.k8s.io');
  return groups.flatMap(({ name, versions }) =>
    versions.map(({ version }) => apiService(name, version, bornWith(server, name) ?? clusterMetadata(server))),
  );
}

export function apiServices(server: ApiServer): readonly KubeObject[] {
  const stored = server.resources.get(API_SERVICES.group, API_SERVICES.resource)?.cacher.shelves.list('');
  const all = [...localApiServices(server), ...(stored ?? metricsApiServices(server))];
  return all.sort((a, b) => compareStrings(a.metadata.name!, b.metadata.name!));
}

export interface Availability {
  readonly message: string;
  readonly reason: string;
  readonly status: string;
  readonly type: string;
}

const condition = (status: string, reason: string, message: string): Availability => ({
  message,
  reason,
  status,
  type: 'Available',
});

/** The Available conditions of an APIService. */
export const availability = {
  local: condition('True', 'Local', 'Local APIServices are always available'),
  passed: condition('True', 'Passed', 'all checks passed'),
  failed: (reason: string, message: string): Availability => condition('False', reason, message),
  noEndpoints: ({ name, namespace }: ServiceReference, portName: string): Availability =>
    condition(
      'False',
      'MissingEndpoints',
      `endpoints for service/${name} in "${namespace}" have no addresses with port name "${portName}"`,
    ),
};

const clusterMetadata = (server: ApiServer): KubeObject['metadata'] | undefined =>
  server.resources.get('', 'namespaces')?.cached('', 'kube-system')?.metadata;

/** The APIServices of metrics-server, before any is stored. Source: its manifest, components.yaml. */
export function metricsApiServices(server: ApiServer): KubeObject[] {
  const service = { name: 'metrics-server', namespace: 'kube-system', port: 443 };
  return server.extensions.all().map(({ group, version }) => {
    const { metadata, ...rest } = apiService(group, version, clusterMetadata(server));
    const verdict = server.options.aggregated?.get(group)?.().alive
      ? availability.passed
      : availability.noEndpoints(service, 'https');
    return {
      ...rest,
      metadata: { ...metadata, labels: { 'k8s-app': service.name } },
      spec: { group, groupPriorityMinimum: 100, insecureSkipTLSVerify: true, service, version, versionPriority: 100 },
      status: { conditions: [{ lastTransitionTime: metadata.creationTimestamp, ...verdict }] },
    };
  });
}

/** Returns the metadata of a custom group's first definition, which dates its APIService. */
function bornWith(server: ApiServer, group: string): KubeObject['metadata'] | undefined {
  if (group in groupPriorities) return undefined;
  const definitions =
    server.resources.get('apiextensions.k8s.io', 'customresourcedefinitions')?.cacher.shelves.list('') ?? [];
  return definitions.find(({ spec }) => spec.group === group)?.metadata;
}

function apiService(
  group: string,
  version: string,
  { creationTimestamp, resourceVersion }: KubeObject['metadata'] = {},
): KubeObject {
  const name = `${version}.${group}`;
  const builtIn = group in groupPriorities;
  const priorities = builtIn
    ? { groupPriorityMinimum: groupPriorities[group], versionPriority: versionPriorities[name] ?? 15 }
    : CUSTOM;
  return {
    apiVersion: 'apiregistration.k8s.io/v1',
    kind: 'APIService',
    metadata: {
      creationTimestamp,
      labels: { 'kube-aggregator.kubernetes.io/automanaged': builtIn ? 'onstart' : 'true' },
      name,
      resourceVersion,
      uid: uidOf(name),
    },
    spec: {
      ...(group === '' ? {} : { group }),
      groupPriorityMinimum: priorities.groupPriorityMinimum,
      version,
      versionPriority: priorities.versionPriority,
    },
    status: { conditions: [{ lastTransitionTime: creationTimestamp, ...availability.local }] },
  };
}

/** Derives a stable UID from the name, formatted like a random UUID. */
function uidOf(name: string): string {
  const digits = sha256Hex(name).slice(0, 32);
  return `${digits.slice(0, 8)}-${digits.slice(8, 12)}-4${digits.slice(13, 16)}-a${digits.slice(17, 20)}-${digits.slice(20)}`;
}
