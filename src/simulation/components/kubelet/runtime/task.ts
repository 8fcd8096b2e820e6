import type { Container } from 'kubernetes-types/core/v1.d.ts';
import type { PodObject } from '../context.ts';

const looksLikeServer = ({ ports = [], env = [], readinessProbe, livenessProbe, startupProbe }: Container): boolean =>
  ports.length > 0 ||
  env.some(({ name }) => name === 'PORT') ||
  readinessProbe !== undefined ||
  [livenessProbe, startupProbe].some((probe) => probe !== undefined && !probe.exec);

/** Whether a container is expected to exit. That decides what a program does if it isn't simulated. */
export function isTask({ metadata, spec }: PodObject, container: Container, ignoresPorts = false): boolean {
  const { name, restartPolicy } = container;
  if (spec!.initContainers?.some((one) => one.name === name)) return restartPolicy !== 'Always';
  if ((restartPolicy ?? spec!.restartPolicy) === 'Always') return false;
  const isInJob = metadata.ownerReferences?.some(({ kind }) => kind === 'Job') === true;
  return ignoresPorts || isInJob || !looksLikeServer(container);
}

/** Whether a person runs the container's command, as with `kubectl run -i` or `kubectl debug`. */
export function isTyped(pod: PodObject, container: Container): boolean {
  const { name, stdin, stdinOnce, command, args } = container;
  if (pod.spec!.ephemeralContainers?.some((one) => one.name === name)) return true;
  if (!stdin || pod.metadata.ownerReferences?.length || looksLikeServer(container)) return false;
  if (pod.spec!.initContainers?.some((one) => one.name === name)) return false;
  // `kubectl run -i` sets `stdinOnce`. Without a command, a pod that restarts runs the image's server.
  return isTask(pod, container) || (stdinOnce === true && (command ?? args) !== undefined);
}
