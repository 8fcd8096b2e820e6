import type { ContainerPort, PodSpec } from 'kubernetes-types/core/v1.d.ts';
import type { Path } from '../../../apimachinery/field.ts';
import { allContainers } from './validate-os.ts';

interface Placed {
  readonly at: Path;
  readonly port: ContainerPort;
}

/**
 * Warns about duplicate ports in a pod's containers. Source: kubernetes v1.32 pkg/api/pod/warnings.go,
 * warningsForPodSpecAndMeta.
 */
export function portWarnings(spec: PodSpec, at: Path): string[] {
  const seen = new Map<string, Placed[]>();
  return allContainers(spec, at).flatMap(([container, place]) =>
    (container.ports ?? []).flatMap((port, i) => {
      const here = place.child('ports').index(i);
      const key = `${port.containerPort}/${port.protocol}`;
      const others = seen.get(key) ?? [];
      seen.set(key, [...others, { at: here, port }]);
      const lone = port.hostIP && !port.hostPort ? [`${here}: hostIP set without hostPort: ${goPort(port)}`] : [];
      return [...lone, ...others.flatMap((other) => clash(here, port, other))];
    }),
  );
}

function clash(at: Path, port: ContainerPort, other: Placed): string[] {
  const [hostPort, otherHostPort] = [port.hostPort ?? 0, other.port.hostPort ?? 0];
  const [ip, otherIp] = [port.hostIP ?? '', other.port.hostIP ?? ''];
  if (ip === otherIp && hostPort === otherHostPort) return [`${at}: duplicate port definition with ${other.at}`];
  if (hostPort === 0 || otherHostPort === 0) return [`${at}: overlapping port definition with ${other.at}`];
  return hostPort === otherHostPort && (ip === '') !== (otherIp === '')
    ? [`${at}: dangerously ambiguous port definition with ${other.at}`]
    : [];
}

/** Go's %+v of a ContainerPort. */
function goPort({ name = '', hostPort = 0, containerPort, protocol = '', hostIP = '' }: ContainerPort): string {
  return `{Name:${name} HostPort:${hostPort} ContainerPort:${containerPort} Protocol:${protocol} HostIP:${hostIP}}`;
}
