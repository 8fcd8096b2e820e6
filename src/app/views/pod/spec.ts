import type { Container, ContainerStatus, Probe } from 'kubernetes-types/core/v1.d.ts';
import type { ObjectRecord } from '../../../protocol/index.ts';

export interface ContainerSpec extends Container {
  readonly role: 'init' | 'sidecar' | 'app' | 'ephemeral';
}

/** A pod's containers, in the order in which they start. */
export function specsOf({ object: { spec } }: ObjectRecord): ContainerSpec[] {
  const all = (field: string, role: (one: Container) => ContainerSpec['role']): ContainerSpec[] =>
    ((spec[field] ?? []) as Container[]).map((one) => ({ ...one, role: role(one) }));
  return [
    ...all('initContainers', ({ restartPolicy }) => (restartPolicy === 'Always' ? 'sidecar' : 'init')),
    ...all('containers', () => 'app'),
    ...all('ephemeralContainers', () => 'ephemeral'),
  ];
}

export const statusOf = ({ object: { status } }: ObjectRecord, name: string): ContainerStatus | undefined =>
  ['initContainerStatuses', 'containerStatuses', 'ephemeralContainerStatuses']
    .flatMap((field) => (status?.[field] ?? []) as ContainerStatus[])
    .find((one) => one.name === name);

/** What a probe does, such as `GET /healthz`. */
export function handlerText({ httpGet, tcpSocket, grpc }: Probe): string {
  if (httpGet) return `GET ${httpGet.path ?? '/'}`;
  return tcpSocket ? `TCP :${tcpSocket.port}` : grpc ? `gRPC :${grpc.port}` : 'exec';
}

export const mebibytes = (bytes: number): string => `${Math.round(bytes / 2 ** 20)}Mi`;
