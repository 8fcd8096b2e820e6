import { objectKey } from '../../../apimachinery/meta.ts';
import { resources } from '../../../client-go/index.ts';
import { jobs } from '../../../client-go/resources.ts';
import { type ControllerContext, Controller } from '../context.ts';
import { Expectations } from '../expectations.ts';
import { OwnerKeys } from '../owner-keys.ts';
import { PodControl } from '../pod-control.ts';
import type { PodObject } from '../pod-state.ts';
import { isJobFinished, type JobObject } from './objects.ts';
import { releaseOrphans } from './orphans.ts';
import type { Backoff } from './verdict.ts';
import { controllersModule } from '../lazy.ts';

const WORKERS = 5;
/** Pod changes within this interval are handled in one sync. */
const BATCH_US = 1_000_000;

/** Runs pods until enough of them succeeded. Source: kubernetes v1.32 pkg/controller/job/job_controller.go. */
export class JobController extends Controller {
  readonly backoffs = new Map<string, Backoff>();
  readonly pods = this.context.controlledPods();
  readonly jobs = this.context.informer(jobs);
  readonly queue = this.context.queue('job', { baseDelayUs: 1_000_000, maxDelayUs: 60_000_000 });
  readonly expectations = new Expectations(this.context.self.engine);
  readonly recorder = this.context.recorder('job-controller');
  readonly podControl = new PodControl(this.context.client, this.recorder);
  readonly door = this.context.client.resource(jobs);
  readonly podClient = this.context.client.resource(resources.pods);

  constructor(context: ControllerContext) {
    super(context);
    const enqueue = (job: JobObject): void => this.queue.add(objectKey(job));
    this.jobs.addHandler({ onAdd: enqueue, onUpdate: (old, job) => this.jobSeen(old, job), onDelete: enqueue });
    new OwnerKeys('Job', this.jobs, (job) => job.spec!.selector).follow(this.pods.informer, (key, pod, old, gone) =>
      this.podSeen(key, pod, old, gone),
    );
    context.work(this.queue, WORKERS, (key) => controllersModule.run(({ syncJob }) => syncJob(this, key)));
    releaseOrphans(context, this.jobs, this.pods, (pods) =>
      controllersModule.run(({ releasePods }) => releasePods(this, pods)),
    );
  }

  /** Status-only updates are batched. They're usually this controller's own, and their pods are synced soon anyway. */
  private jobSeen(old: JobObject, job: JobObject): void {
    const isOnlyStatus = old.metadata.generation === job.metadata.generation && !isJobFinished(job);
    this.queue.addAfter(objectKey(job), isOnlyStatus ? BATCH_US : 0);
  }

  private podSeen(key: string, pod: PodObject, old: PodObject | undefined, gone: boolean): void {
    if (gone || pod.metadata.deletionTimestamp) this.expectations.deletionObserved(key, pod.metadata.uid!);
    else if (!old) this.expectations.creationObserved(key);
    this.queue.addAfter(key, BATCH_US);
  }
}
