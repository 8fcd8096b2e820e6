import type { ContainerStatus } from 'kubernetes-types/core/v1.d.ts';
import { parseTime } from '../../../protocol/time.ts';
import { isJustImported } from '../../state/queries/actions.ts';
import { type ImportLimit, limitBehind, type Symptom } from '../../../read-cluster/import-limit.ts';
import { type Store, viewUs } from '../../state/index.ts';
import { specOf } from '../../../read-cluster/containers.ts';

/** An init container that runs for longer than this is probably waiting for something. */
const STUCK_US = 60_000_000;
const RECENT_US = 5_000_000;

/** Whether requests fail although every pod is Ready and the user has changed nothing. */
const requestsFail = ({ world, tallies }: Store, nowUs: number): boolean =>
  isJustImported(world, nowUs) &&
  world.readyPods.count('') === world.ownPods.count('') + world.pendingPods.count('') &&
  tallies.between(nowUs - RECENT_US, nowUs).some(({ failed }) => failed > 0);

function symptomOf(
  store: Store,
  key: string,
  { name, ready, state }: ContainerStatus,
  fails: boolean,
): Symptom | undefined {
  const nowUs = viewUs(store.playback.getState());
  const reading = store.world.get('readings', `${key}/${name}`);
  const { exit, lastLogLine: log } = reading?.type === 'container' ? reading : {};
  if (exit?.reason === 'OOMKilled') return undefined;
  if (fails) return exit?.reason === 'Error' && exit.code < 128 && log !== undefined ? { log } : 'stuck';
  if (!state?.running) return undefined;
  if (ready) return requestsFail(store, nowUs) ? 'requests' : undefined;
  const isInit = store.world.object(key)!.object.status.phase === 'Pending';
  return isInit && nowUs - parseTime(state.running.startedAt) > STUCK_US ? 'stuck' : undefined;
}

/** The limit of an import that may be behind a container's trouble. `fails`: it crashes or fails its probes. */
export function importLimitOf(
  store: Store,
  key: string,
  status: ContainerStatus,
  fails: boolean,
): ImportLimit | undefined {
  const { world } = store;
  const [pod, symptom] = [world.object(key)!, symptomOf(store, key, status, fails)];
  const read = (source: string) => world.object(source) && (world.object(source)!.object['data'] ?? {});
  return symptom && limitBehind(symptom, pod.object as Parameters<typeof limitBehind>[1], specOf(pod, status), read);
}
