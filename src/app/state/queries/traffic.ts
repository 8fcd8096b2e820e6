import { inspectionOf, type LoadReading, type TrafficStreamInspection } from '../../../protocol/index.ts';
import type { SliderAction } from '../commands/slider-gesture.ts';
import type { Store } from '../store.ts';
import type { World } from '../../../world/world.ts';

/** The users' streams that the namespace filter shows. */
export const streamsIn = (world: World): readonly TrafficStreamInspection[] =>
  (inspectionOf(world.get('actors', 'users/traffic'), 'traffic')?.streams ?? []).filter(world.filter.showsUsers);

/** The command that changes a stream's rate and keeps its address. */
export function rateCommand(
  { service, port, path, host }: TrafficStreamInspection,
  requestsPerSecond: number,
): ReturnType<SliderAction['commandOf']> {
  const address = { service, port, ...(path && path !== '/' && { path }), ...(host && { host }) };
  const command = { type: 'traffic', ...address, requestsPerSecond } as const;
  return { command, code: `kubeglass.command(${JSON.stringify(command)})` };
}

/** The commands that set a stream's rate, oldest first. */
export const rateChanges = ({ session }: Store, { service, port, host }: TrafficStreamInspection) =>
  session.file.commands.flatMap(({ atUs, command }, index) =>
    command.type === 'traffic' &&
    [command.service, `default/${command.service}`].includes(service) &&
    (command.port ?? port) === port &&
    command.host === host
      ? [{ atUs, command, index }]
      : [],
  );

/** The stream whose rate was set last. */
export function latestStream(
  store: Store,
  streams: readonly TrafficStreamInspection[],
): TrafficStreamInspection | undefined {
  const indexOf = (stream: TrafficStreamInspection): number => rateChanges(store, stream).at(-1)?.index ?? -1;
  return streams.toSorted((a, b) => indexOf(b) - indexOf(a))[0];
}

/** The key of a pod's `LoadReading`. */
export const loadKeyOf = (pod: string): string => `${pod}/@load`;

export const loadOf = (world: World, pod: string): LoadReading | undefined =>
  world.get('readings', loadKeyOf(pod)) as LoadReading | undefined;

export const hasQueues = (world: World): boolean => world.ownPods.keys('').some((pod) => loadOf(world, pod)?.waiting);

export const percentOf = ({ millicores, basisMillicores }: LoadReading): number =>
  Math.round((100 * millicores) / basisMillicores);
