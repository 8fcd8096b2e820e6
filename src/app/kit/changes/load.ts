import { type TrafficStreamInspection } from '../../../protocol/index.ts';
import { store, voidsStorm } from '../../state/index.ts';
import { ownsCluster, type Step } from './steps.ts';
import { qualifiedName } from './targets.ts';
import { streamsIn } from '../../state/queries/traffic.ts';

export const USERS = 'users/traffic';
/** The requests per second of new traffic. */
const FIRST_RATE = 20;
const MOST_RATE = 1_000_000;

type Stream = Pick<TrafficStreamInspection, 'service' | 'path' | 'host' | 'requestsPerSecond'> & {
  readonly port?: number;
};

export const canChangeLoad = (): boolean => ownsCluster() && !voidsStorm('traffic')(store().playback.getState());

/** The running streams to the Service with this key, or to any for `USERS`. Without one, the stream to start. */
export function streamsOf(key: string): readonly Stream[] {
  const { world } = store();
  const streams = streamsIn(world);
  const all = streams.filter(({ service }) => key === USERS || key === `services/${service}`);
  const running = all.filter(({ requestsPerSecond }) => requestsPerSecond > 0);
  if (running.length > 0) return running;
  const stopped = all.findLast(({ service, port }) =>
    world.object(`services/${service}`)?.object['spec'].ports?.some((one: { port: number }) => one.port === port),
  );
  return stopped ? [stopped] : key === USERS ? [] : [{ service: qualifiedName(key), requestsPerSecond: 0 }];
}

/** What each change makes of a stream's requests per second. */
const rates = {
  more: (rate: number): number => Math.min(MOST_RATE, 2 * rate || FIRST_RATE),
  less: (rate: number): number => Math.ceil(rate / 2),
  stop: (): number => 0,
};
export type LoadChange = keyof typeof rates;

/** The total requests per second, now or after a change. */
export const rateTo = (key: string, change?: LoadChange): number =>
  streamsOf(key).reduce((sum, { requestsPerSecond: rate }) => sum + (change ? rates[change](rate) : rate), 0);

/** One command for each stream, which keeps its port, path and host. */
export const loadSteps = (key: string, change: LoadChange): readonly Step[] =>
  streamsOf(key).map(({ service, port, path, host, requestsPerSecond }) => {
    const command = {
      type: 'traffic',
      service: service.replace(/^default\//, ''),
      ...(port && { port }),
      ...(path && path !== '/' && { path }),
      ...(host && { host }),
      requestsPerSecond: rates[change](requestsPerSecond),
    } as const;
    return { command, line: `kubeglass.command(${JSON.stringify(command)})` };
  });
