import type { Container, ResourceRequirements } from 'kubernetes-types/core/v1.d.ts';
import { sortedEntries } from '../../../apimachinery/equality.ts';
import type { KubeletContext, PodObject } from '../context.ts';

type Step = 'Started' | 'Completed' | 'Deferred' | 'Infeasible' | 'Error';

/** Records a step of a resize, with the pod's resources as JSON. Source: kubernetes v1.35 pkg/kubelet/events/resize.go. */
export function recordResize({ self, recorder }: KubeletContext, pod: PodObject, step: Step, error?: string): void {
  const hasProgress = self.release.has('ResizeProgressEvents');
  if (!hasProgress && !(step === 'Completed' && self.release.has('ResizeCompletedEvent'))) return;
  const details = {
    initContainers: pod.spec!.initContainers?.map(summaryOf),
    containers: pod.spec!.containers.map(summaryOf),
    generation: hasProgress ? pod.metadata.generation : undefined,
    error,
  };
  const word = step === 'Deferred' || step === 'Infeasible' ? step : step.toLowerCase();
  const message = `Pod resize ${word}: ${JSON.stringify(details)}`;
  recorder.event(pod, error === undefined ? 'Normal' : 'Warning', `Resize${step}`, message);
}

const summaryOf = ({ name, resources }: Container): object => ({
  name,
  resources: { limits: sorted(resources?.limits), requests: sorted(resources?.requests) },
});

const sorted = (list: ResourceRequirements['limits']): object | undefined =>
  list && Object.fromEntries(sortedEntries(list));
