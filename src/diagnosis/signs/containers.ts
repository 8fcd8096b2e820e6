// What a container did before it failed. Its history outlasts its pod, which a Job's controller may have deleted.
import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { isOneOf } from '../../protocol/collections.ts';
import type { CallsReading, CallState, ContainerReading, LookupsReading, ObjectRecord } from '../../protocol/index.ts';
import type { Moment } from './signs.ts';
import { backendsOf, calledService } from '../../read-cluster/endpoints.ts';
import { type ContainerSigns, whyNotReady } from '../../read-cluster/not-ready.ts';
import { eventUidOf, isReady, keyOf } from '../../read-cluster/objects.ts';
import { selectorOf, selects } from '../../read-cluster/selectors.ts';
import { recordingOf } from '../../world/recording.ts';

const CONNECTION_ERROR = /connect|refused|timed? ?out|resolve|bad address|host not found|no response|unreachable|^$/i;

/** A pod without a readiness probe is Ready for a moment between two crashes. */
const isWorking = (pod: ObjectRecord, atUs: number): boolean =>
  isReady(pod) &&
  whyNotReady(pod.object as Pod, { atUs }).containers.every((one) => one.isSteady || one.status.restartCount < 2);

/** The container's latest call, if it couldn't connect. `nslookup` makes no call, so a failed lookup counts too. */
function failedCallOf({ world, atUs }: Moment, pod: ObjectRecord, container: string): CallState | undefined {
  const all = recordingOf(world).readings<CallsReading>(`${keyOf(pod)}/${container}/calls`, eventUidOf(pod), atUs);
  const [call] = all.flatMap(({ calls }) => calls).sort((a, b) => (b.atUs ?? 0) - (a.atUs ?? 0));
  // A stand-in makes its declared calls, but stays healthy whatever becomes of them.
  if (call) return !call.isDeclared && !isOneOf(call.outcome, undefined, 'ok', 'status', 'no-dns') ? call : undefined;
  const { lookups = [] } = (world.get('readings', `${keyOf(pod)}/@lookups`) ?? {}) as Partial<LookupsReading>;
  return lookups.find(
    ({ isCommand, tries }) => !isCommand && tries.every(({ code = 'NXDOMAIN' }) => code === 'NXDOMAIN'),
  );
}

/** A container that exited by itself waits for a Service only if its last log line doesn't give another reason. */
export function pastOf(moment: Moment, pod: ObjectRecord, { status, exit }: ContainerSigns) {
  const { world, atUs } = moment;
  const runs = recordingOf(world).readings<ContainerReading>(`${keyOf(pod)}/${status.name}`, eventUidOf(pod), atUs);
  const lastRun = exit && runs.findLast((run) => run.exit?.code === exit.exitCode);
  const hasOwnReason =
    exit && exit.exitCode < 128 && (exit.exitCode === 0 || !CONNECTION_ERROR.test(lastRun?.lastLogLine ?? ''));
  const call = !hasOwnReason && failedCallOf(moment, pod, status.name);
  const service = call ? world.object(calledService(world, pod.object.metadata.namespace!, call) ?? '') : undefined;
  const isDown = selectorOf(service) && !backendsOf(world, service, 'pods').some((one) => isWorking(one, atUs));
  return { lastRun, awaited: isDown && !selects(service, pod) ? service : undefined };
}
