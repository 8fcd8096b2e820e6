import type { DetailsOf, InspectionOf } from '../../../protocol/insides/index.ts';
import type { Lease } from 'kubernetes-types/coordination/v1.d.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { candidateIdentity, Client, EventRecorder, LeaderElector } from '../../client-go/index.ts';
import type { Actor, Process, Program } from '../../engine/index.ts';
import type { QueuedPodInspection, SchedulerOverview } from '../../../protocol/insides/kube-scheduler.ts';
import type { KubeSchedulerOptions } from './options.ts';
import type { QueuedPod } from './queue/queued-pod.ts';
import { Scheduler } from './scheduler.ts';

const LEASE = { namespace: 'kube-system', name: 'kube-scheduler' };
const running = new WeakMap<Actor, Scheduler>();

/**
 * Runs kube-scheduler: starts the informers, acquires leadership, schedules pods, and exits if it loses the Lease. Its
 * `details` are `KubeSchedulerDetails`. Source: kubernetes v1.32 cmd/kube-scheduler/app/server.go, Run.
 */
export function kubeSchedulerProgram(options: KubeSchedulerOptions): Program {
  return function* (self: Actor): Process<void> {
    const { qps = 50, burst = 100 } = options.config?.clientConnection ?? {};
    const client = new Client(self, options.server, {
      user: 'system:kube-scheduler',
      userAgent: 'kube-scheduler',
      qps,
      burst,
    });
    const scheduler = new Scheduler(self, client, options);
    const identity = candidateIdentity(self);
    const elector = new LeaderElector(client, { ...LEASE, identity, ...options.election });
    const elects = options.leaderElect ?? options.config?.leaderElection?.leaderElect ?? true;
    running.set(self, scheduler);
    self.inspect = (): InspectionOf<'kube-scheduler'> => ({
      identity,
      leader: !elects || elector.isLeader,
      waitsUntilUs: elector.waitsUntilUs,
      ...scheduler.inspect(),
    });
    self.details = (topic): DetailsOf<'kube-scheduler'> | undefined =>
      topic === '' ? schedulerDetails(self) : schedulerDecision(self, topic);
    scheduler.startInformers();
    if (!elects) return yield* scheduler.run();
    yield* elector.acquire();
    new EventRecorder(client, 'default-scheduler').event(
      leaseObject(),
      'Normal',
      'LeaderElection',
      `${identity} became leader`,
    );
    elector.explain('kube-scheduler.took-over');
    self.spawn(scheduler.run(), 0);
    yield* elector.keep();
    // A leader that lost its Lease must stop binding immediately, so the process exits and is restarted.
    self.why('kube-scheduler.lost-lease', `leases/${LEASE.namespace}/${LEASE.name}`);
    (options.exit ?? crash)(self);
  };
}

const crash = (self: Actor): void => self.crash();

/** Returns the internal state of the scheduler that runs as this actor, or undefined if it isn't running. */
export function schedulerDetails(actor: Actor): SchedulerOverview | undefined {
  const scheduler = running.get(actor);
  if (scheduler === undefined || actor.state === 'stopped') return undefined;
  const { active, backoff, unschedulable } = scheduler.queue.list(100);
  const profiles = [...scheduler.frameworks].map(([schedulerName, framework]) => ({
    schedulerName,
    filters: framework.filters.map(({ name }) => name),
    scores: framework.scores.map(({ plugin, weight }) => ({ plugin: plugin.name, weight })),
  }));
  return {
    profiles,
    active: active.map((queued) => inspectQueued(queued, false)),
    backoff: backoff.map((queued) => inspectQueued(queued, true)),
    unschedulable: unschedulable.map((queued) => inspectQueued(queued, false)),
    decisions: scheduler.log.latest(20),
  };
}

/** Returns the latest decision for the pod `namespace/name` among the last 200. */
export function schedulerDecision(actor: Actor, pod: string) {
  return running.get(actor)?.log.of(pod);
}

function inspectQueued(queued: QueuedPod, backingOff: boolean): QueuedPodInspection {
  const { info, attempts, unschedulablePlugins, gatedBy } = queued;
  return {
    pod: info.key,
    attempts,
    backoffEndsUs: backingOff ? queued.backoffEndsUs : 0,
    unschedulablePlugins: [...unschedulablePlugins],
    gatedBy,
  };
}

function leaseObject(): Typed<Lease> {
  return { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: LEASE } as Typed<Lease>;
}
