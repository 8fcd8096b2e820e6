import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import type { KubeObject } from '../../apimachinery/meta.ts';

/** A kubelet refreshes a mounted ConfigMap or Secret within this time. */
const VOLUME_REFRESH_US = 90_000_000;

const isTrue = ({ status }: KubeObject, wanted: string): boolean =>
  status?.conditions?.some((one: { type: string; status: string }) => one.type === wanted && one.status === 'True') ??
  false;

/** By resource: whether an object is going to change, or to change others, without a further command. */
const isPending: Readonly<Record<string, (object: KubeObject) => boolean>> = {
  pods: (pod) => !isTrue(pod, 'Ready') && pod.status?.phase !== 'Succeeded' && pod.status?.phase !== 'Failed',
  jobs: (job) => !job.spec?.suspend && !isTrue(job, 'Complete') && !isTrue(job, 'Failed'),
  cronjobs: (cronJob) => !cronJob.spec?.suspend,
  horizontalpodautoscalers: () => true,
};

/** A pod that isn't Ready this long after its last change probably won't be. */
const POD_START_US = 90_000_000;

/** How long a pod that isn't Ready may still be on its way there. */
function patienceUs({ spec, status }: Pod): number {
  const containers = [status?.initContainerStatuses, status?.containerStatuses].flat();
  const isFailing = containers.some(
    (one) => one?.restartCount || /Err|BackOff|Invalid/.test(one?.state?.waiting?.reason ?? ''),
  );
  if (!spec?.nodeName || isFailing) return 0;
  // Detaching a disk from a failed node takes six minutes.
  const needsDisk = status?.phase === 'Pending' && spec.volumes?.some((volume) => volume.persistentVolumeClaim);
  return needsDisk ? Infinity : POD_START_US;
}

/** Tracks the waits that, unlike `Waits`, have no known end: a pod that is starting, a Job, a CronJob, an HPA. */
export class PendingWork {
  /** Each pending object, and until when it's expected to make progress. */
  private readonly keys = new Map<string, number>();
  /** The pods that have been Ready. If one no longer is, it's failing rather than starting. */
  private readonly started = new Set<string>();
  private refreshedUs = 0;

  /** `object` is null when it was deleted. */
  onCommit(resource: string, key: string, object: KubeObject | null, isNew: boolean, nowUs: number): void {
    if ((resource === 'configmaps' || resource === 'secrets') && object && !isNew)
      this.refreshedUs = nowUs + VOLUME_REFRESH_US;
    if (!Object.hasOwn(isPending, resource)) return;
    if (!object) this.started.delete(key);
    else if (isTrue(object, 'Ready')) this.started.add(key);
    if (!object || object.metadata.deletionTimestamp !== undefined || !isPending[resource]!(object))
      this.keys.delete(key);
    else if (resource !== 'pods') this.keys.set(key, Infinity);
    else this.keys.set(key, this.started.has(key) ? 0 : nowUs + patienceUs(object as Pod));
  }

  /** Whether anything but a stuck pod or an object of the resources in `except` is pending. */
  isProgressing(nowUs: number, ...except: string[]): boolean {
    for (const [key, untilUs] of this.keys) if (nowUs < untilUs && !except.includes(key.split('/', 1)[0]!)) return true;
    return nowUs < this.refreshedUs;
  }

  exists(nowUs: number): boolean {
    return this.keys.size > 0 || nowUs < this.refreshedUs;
  }
}
