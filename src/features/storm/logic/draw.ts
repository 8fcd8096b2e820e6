import {
  PREPARATION_US,
  type SessionFile,
  type StormEvent,
  type StormFault,
  workers,
} from '../../../protocol/index.ts';
import { MINUTE_US, SECOND_US } from '../../../protocol/time.ts';
import { deployment, prepared, service } from './prepared.ts';

/** The shop is open by then; ten minutes to prepare it, ten of storm. */
const OPEN_US = 40 * SECOND_US;
const FROM_US = OPEN_US + PREPARATION_US;
const TO_US = FROM_US + 10 * MINUTE_US;
/** Requests a second, before the crowd comes. */
const QUIET = 12;
/** Each request costs it processor time. */
export const SHOP_IMAGE = 'registry.k8s.io/hpa-example';

/** Numbers that follow from a text alone, the same everywhere. Source: mulberry32, in the public domain. */
function drawer(text: string): (bound: number) => number {
  let state = 0;
  for (const char of text) state = (Math.imul(state, 31) + char.codePointAt(0)!) | 0;
  return (bound) => {
    state = (state + 0x6d2b79f5) | 0;
    let drawn = Math.imul(state ^ (state >>> 15), 1 | state);
    drawn = (drawn + Math.imul(drawn ^ (drawn >>> 7), 61 | drawn)) ^ drawn;
    return ((drawn ^ (drawn >>> 14)) >>> 0) % bound;
  };
}

/** Whether there is such a day: `2026-12-22`. */
export function isDay(text: string): boolean {
  const date = /^\d{4}-\d{2}-\d{2}$/.test(text) ? new Date(`${text}T00:00:00Z`) : undefined;
  return date !== undefined && !Number.isNaN(date.getTime()) && date.toISOString().startsWith(text);
}

const minutes = (number: number): number => Math.round(FROM_US + number * MINUTE_US);
const fault = (atUs: number, what: StormFault, target: string): StormEvent => ({
  atUs,
  command: { type: 'fault', fault: what, target, ...(what === 'cut' || what === 'heal' ? { peer: '*' } : {}) },
});
const users = (atUs: number, requestsPerSecond: number): StormEvent => ({
  atUs,
  command: { type: 'traffic', service: 'shop', requestsPerSecond },
});

/** Two machines are lost, one after the other, and in between a crowd comes. When, which and how many is another every day. */
function eventsOf(day: string): readonly StormEvent[] {
  const draw = drawer(day);
  const machines = ['node-1', 'node-2', 'node-3'];
  const [first] = machines.splice(draw(3), 1) as [string];
  const second = machines[draw(2)]!;
  const [begins, crowd, again] = [draw(60) / 60, 2.5 + draw(60) / 60, 5 + draw(90) / 60];
  const many = QUIET * (3 + draw(3));
  const isCut = draw(2) === 1;
  const events = [
    fault(minutes(begins), 'power-off', first),
    fault(minutes(begins + 3 + draw(90) / 60), 'power-on', first),
    users(minutes(crowd), many),
    users(minutes(crowd + 3 + draw(60) / 60), QUIET),
    fault(minutes(again), isCut ? 'cut' : 'power-off', second),
    fault(minutes(again + 2 + draw(60) / 60), isCut ? 'heal' : 'power-on', second),
  ];
  return events.sort((a, b) => a.atUs - b.atUs);
}

/** The storm of a day: the same shop, the same weather, for everybody in the world. `before`: what was done to prepare for it. */
export function stormOf(day: string, before: readonly string[] = []): SessionFile {
  const cluster = workers({ count: 3, storage: true, metrics: true, name: `Storm of ${day}` });
  const session = prepared(`storm ${day}`, {
    cluster: { ...cluster, running: [], storm: { fromUs: FROM_US, toUs: TO_US, events: eventsOf(day) } },
    before: [
      deployment({
        name: 'shop',
        replicas: 2,
        image: SHOP_IMAGE,
        cpu: '200m',
        container: { resources: { requests: { cpu: '200m', memory: '64Mi' }, limits: { cpu: '300m' } } },
      }),
      service('shop'),
      { atUs: 38 * SECOND_US, command: { type: 'traffic', service: 'shop', requestsPerSecond: QUIET } },
    ],
    playheadUs: OPEN_US,
  });
  const commands = before.map((line, index) => ({
    atUs: OPEN_US + (index + 1) * SECOND_US,
    command: { type: 'kubectl', line } as const,
  }));
  return { ...session, commands: [...session.commands, ...commands] };
}

/** What the test suite does before a storm: enough copies for the crowd, and one always on another machine. */
export const solution: readonly string[] = [
  `kubectl patch deployment shop -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway","labelSelector":{"matchLabels":{"app":"shop"}}}]}}}}'`,
  'kubectl scale deployment shop --replicas=10',
];
