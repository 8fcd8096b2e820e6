import type { Process } from '../../../engine/index.ts';
import type { ConfigSource } from '../config-source.ts';
import type { KubeletContext, PodObject } from '../context.ts';

/**
 * Warns about a pod's missing pull secrets. Its images are still pulled. Source: kubernetes v1.32
 * pkg/kubelet/kubelet_pods.go, getPullSecretsForPod.
 */
export function* checkPullSecrets(context: KubeletContext, configs: ConfigSource, pod: PodObject): Process<void> {
  const missing: string[] = [];
  for (const { name } of pod.spec!.imagePullSecrets ?? []) {
    if (!name) continue;
    const secret = yield* configs.get('secret', pod.metadata.namespace!, name);
    if (secret === 'missing' || 'problem' in secret) missing.push(name);
  }
  if (missing.length > 0)
    context.recorder.event(
      pod,
      'Warning',
      'FailedToRetrieveImagePullSecret',
      `Unable to retrieve some image pull secrets (${missing.join(', ')}); attempting to pull the image may not succeed.`,
    );
}
