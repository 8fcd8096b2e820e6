import type { Container as ContainerSpec } from 'kubernetes-types/core/v1.d.ts';
import type { RuntimeClass } from 'kubernetes-types/node/v1.d.ts';
import type { Typed } from '../../../apimachinery/meta.ts';
import { isFailure } from '../../../client-go/index.ts';
import { inGroup } from '../../../client-go/resources.ts';
import { type Image, isCriError } from '../../../contracts/cri.ts';
import type { Process } from '../../../engine/index.ts';
import { type KubeletContext, podAbout, type PodObject, podText } from '../context.ts';
import { roleOf } from './role.ts';
import { kubeglassNote } from '../../../contracts/support.ts';

const runtimeClasses = inGroup<Typed<RuntimeClass>>('node.k8s.io', 'runtimeclasses', false);

const GUESSED_USER = kubeglassNote(
  "this image's user isn't known, so root is a guess. If the real image has another user, set runAsUser to run it here.",
);

/**
 * Returns an error if the container would run as root despite runAsNonRoot. Source: kubernetes v1.32
 * pkg/kubelet/kuberuntime/security_context.go, verifyRunAsNonRoot.
 */
export function* breaksNonRoot(
  { cri }: KubeletContext,
  pod: PodObject,
  spec: ContainerSpec,
  image: string,
): Process<string | undefined> {
  const common = pod.spec!.securityContext;
  const own = spec.securityContext;
  if (!(own?.runAsNonRoot ?? common?.runAsNonRoot)) return undefined;
  const asked = own?.runAsUser ?? common?.runAsUser;
  const where = `(pod: "${podText(pod)}", container: ${spec.name})`;
  if (asked !== undefined) return asked === 0 ? `container's runAsUser breaks non-root policy ${where}` : undefined;
  const found = yield* cri.call<Image | null>({ method: 'ImageStatus', ...roleOf(pod, spec), image }, podAbout(pod));
  const { user = '', isUserGuessed }: Partial<Image> = found === null || isCriError(found) ? {} : found;
  const note = isUserGuessed ? ` (${GUESSED_USER})` : '';
  if (user === '' || user === '0') return `container has runAsNonRoot and image will run as root ${where}${note}`;
  return /^\d+$/.test(user)
    ? undefined
    : `container has runAsNonRoot and image has non-numeric user (${user}), cannot verify user is non-root ${where}`;
}

/**
 * Returns the handler of a pod's RuntimeClass ('' for the runtime's default), or an error. Source:
 * pkg/kubelet/runtimeclass/runtimeclass_manager.go, LookupRuntimeHandler.
 */
export function* runtimeHandler(
  { client }: KubeletContext,
  { spec }: PodObject,
): Process<string | { readonly problem: string }> {
  const name = spec!.runtimeClassName;
  if (!name) return '';
  const found = yield* client.resource(runtimeClasses).get('', name);
  return isFailure(found) ? { problem: `failed to get RuntimeClass ${name}: ${found.message}` } : found.handler;
}
