import type { Container as ContainerSpec } from 'kubernetes-types/core/v1.d.ts';
import { goDuration } from '../../../apimachinery/go-format.ts';
import { type CriError, type Image, isCriError } from '../../../contracts/cri.ts';
import { Future, type Process } from '../../../engine/index.ts';
import type { NewerPodSpec } from '../../../kinds/core/pod/newer-fields.ts';
import { Backoff } from '../backoff.ts';
import { podAbout, type PodObject, KubeletComponent } from '../context.ts';
import { errorText } from '../runtime/cri-client.ts';
import { applyDefaultImageTag } from './reference.ts';
import { roleOf } from '../runtime/role.ts';

/** Why a container's image is unavailable: the waiting reason and its message. */
interface ImageFailure {
  readonly reason:
    | 'InvalidImageName'
    | 'ImageInspectError'
    | 'ErrImageNeverPull'
    | 'ErrImagePull'
    | 'ImagePullBackOff'
    | 'RegistryUnavailable';
  readonly message: string;
}

/** Times are in µs. Images that were present at startup count as known since then. */
export interface ImageUse {
  readonly knownUs: number;
  readonly lastUs: number;
}

/**
 * Ensures that images are present. Pulls are serialized unless the configuration disables that. Source: kubernetes
 * v1.32 pkg/kubelet/images/image_manager.go, EnsureImageExists.
 */
export class ImageManager extends KubeletComponent {
  private readonly lastErrors = new Map<string, string>();
  private readonly waiting: Future<true>[] = [];
  private busy = false;
  /** When each image was first seen and last used, by image ID. */
  readonly uses = new Map<string, ImageUse>();
  /** The number of pulls in progress or queued. */
  pulling = 0;
  private readonly backoff = new Backoff(10_000_000, 300_000_000);

  /** Returns the image reference to pass to the runtime, or a failure. */
  *ensure(pod: PodObject, container: ContainerSpec, field: string): Process<string | ImageFailure> {
    const name = container.image!;
    const tagged = applyDefaultImageTag(name);
    if ('problem' in tagged) {
      const message = `Failed to apply default image tag "${name}": ${tagged.problem}`;
      this.context.containerEvent(pod, field, 'Warning', 'InspectFailed', message);
      return { reason: 'InvalidImageName', message };
    }
    const { image } = tagged;
    if (this.context.options.imageOverride?.(roleOf(pod, container)))
      return this.present(pod, name, image, true, field);
    const found = yield* this.context.cri.call<Image | null>({ method: 'ImageStatus', image }, podAbout(pod));
    if (isCriError(found)) {
      const message = `Failed to inspect image "${name}": ${errorText(found)}`;
      this.context.containerEvent(pod, field, 'Warning', 'InspectFailed', message);
      return { reason: 'ImageInspectError', message };
    }
    if (found) this.used(found);
    const policy = container.imagePullPolicy;
    if (policy === 'Always' || (found === null && policy !== 'Never'))
      return yield* this.pull(pod, container, field, image);
    return this.present(pod, name, image, found !== null, field);
  }

  /**
   * Ensures the images of the image volumes that a container mounts, and returns the first failure. Source: kubernetes
   * v1.35 pkg/kubelet/kuberuntime/kuberuntime_manager.go, getImageVolumes. Differs: an image volume's pull policy
   * applies once for each container that mounts it, not once for the pod.
   */
  *ensureVolumes(pod: PodObject, { volumeMounts }: ContainerSpec): Process<ImageFailure | undefined> {
    for (const volume of volumeImages(pod.spec!)) {
      if (!volumeMounts?.some(({ name }) => name === volume.name)) continue;
      const image = yield* this.ensure(pod, volume, '');
      if (typeof image !== 'string') return image;
    }
    return undefined;
  }

  forgetPod(uid: string, containers: readonly ContainerSpec[]): void {
    for (const { image } of containers) {
      this.backoff.forget(`${uid}_${image}`);
      this.lastErrors.delete(`${uid}_${image}`);
    }
  }

  private present(
    pod: PodObject,
    name: string,
    image: string,
    isPresent: boolean,
    field: string,
  ): string | ImageFailure {
    if (isPresent) {
      // Differs: no image needs credentials, so every pod may use an image that is on the node.
      const access = this.context.self.release.has('KubeletEnsureSecretPulledImages')
        ? ' and can be accessed by the pod'
        : '';
      const message = `Container image "${name}" already present on machine${access}`;
      this.context.containerEvent(pod, field, 'Normal', 'Pulled', message);
      return image;
    }
    const message = `Container image "${name}" is not present with pull policy of Never`;
    this.context.containerEvent(pod, field, 'Warning', 'ErrImageNeverPull', message);
    return { reason: 'ErrImageNeverPull', message };
  }

  private *pull(
    pod: PodObject,
    container: ContainerSpec,
    field: string,
    image: string,
  ): Process<string | ImageFailure> {
    const { context } = this;
    const name = container.image!;
    const key = `${pod.metadata.uid}_${name}`;
    if (this.backoff.isInBackOffSinceUpdate(key, context.nowUs)) {
      const message = `Back-off pulling image "${name}"`;
      context.containerEvent(pod, field, 'Normal', 'BackOff', message);
      const last = this.lastErrors.get(key);
      return {
        reason: 'ImagePullBackOff',
        message: last === undefined ? message : `${message}: ErrImagePull: ${last}`,
      };
    }
    context.containerEvent(pod, field, 'Normal', 'Pulling', `Pulling image "${name}"`);
    context.self.why('kubelet.pulling', podAbout(pod), { image: name });
    const startedUs = context.nowUs;
    yield* this.waitTurn();
    const begunUs = context.nowUs;
    const reply = yield* context.cri.call<Image>({ method: 'PullImage', image }, podAbout(pod), 86_400_000_000);
    this.endTurn();
    if (isCriError(reply)) return this.failed(pod, field, name, key, reply);
    const message = `Successfully pulled image "${name}" in ${milliseconds(context.nowUs - begunUs)} (${milliseconds(context.nowUs - startedUs)} including waiting). Image size: ${reply.sizeBytes} bytes.`;
    context.containerEvent(pod, field, 'Normal', 'Pulled', message);
    this.lastErrors.delete(key);
    this.used(reply);
    return image;
  }

  private used({ id }: Image): void {
    const { nowUs } = this.context;
    this.uses.set(id, { knownUs: this.uses.get(id)?.knownUs ?? nowUs, lastUs: nowUs });
  }

  private failed(pod: PodObject, field: string, name: string, key: string, error: CriError): ImageFailure {
    const { context } = this;
    const message = errorText(error);
    context.containerEvent(pod, field, 'Warning', 'Failed', `Failed to pull image "${name}": ${message}`);
    this.backoff.next(key, context.nowUs, context.nowUs);
    this.lastErrors.set(key, message);
    context.self.why('kubelet.image-pull-back-off', podAbout(pod), {
      image: name,
      seconds: this.backoff.get(key) / 1_000_000,
    });
    return { reason: 'ErrImagePull', message };
  }

  private *waitTurn(): Process<void> {
    this.pulling++;
    this.context.self.touch();
    if (!this.context.config.serializeImagePulls) return;
    if (!this.busy) {
      this.busy = true;
      return;
    }
    const turn = new Future<true>();
    this.waiting.push(turn);
    yield turn;
  }

  private endTurn(): void {
    this.pulling--;
    this.context.self.touch();
    const next = this.waiting.shift();
    if (next) next.resolve(true);
    else this.busy = false;
  }
}

/** Describes each image volume like a container, because its image is pulled in the same way. */
export const volumeImages = ({ volumes }: NewerPodSpec): ContainerSpec[] =>
  (volumes ?? []).flatMap(({ name, image }) =>
    image ? [{ name, image: image.reference, imagePullPolicy: image.pullPolicy }] : [],
  );

const milliseconds = (us: number): string => goDuration(Math.floor(us / 1000) * 1000);
