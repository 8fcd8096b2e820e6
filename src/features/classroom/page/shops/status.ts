import type {
  ShopEntry,
  ShopHealth,
  ShopResult,
  ShopsMoment,
  ShopsView,
} from '../../../../protocol/host/class-shops.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { ROUNDS } from '../../logic/shops/rounds.ts';

export type ShopStatus = ShopHealth | ShopResult['outcome'];

export const TONES = {
  starting: 'idle',
  untested: 'idle',
  up: 'ok',
  lucky: 'warn',
  failing: 'bad',
  down: 'bad',
} as const;

/** A shop's result if it has one, or else its health at the view's moment. */
export const statusOf = ({ id, result }: ShopEntry, { moment }: ShopsView): ShopStatus =>
  result?.outcome ?? moment.shops[id]?.health ?? 'starting';

/** The view as it was at an earlier moment of the failure. */
export const rewound = (shops: ShopsView, moment: ShopsMoment): ShopsView => ({
  ...shops,
  phase: 'failure',
  moment,
  entries: shops.entries.map((entry) => (entry.result?.reason === 'late' ? entry : { ...entry, result: undefined })),
});

/** Whole seconds from the start of the failure to the view's moment. */
export const elapsedSeconds = ({ moment, failedAtUs = moment.atUs, round }: ShopsView): number =>
  Math.min(ROUNDS[round].seconds, Math.floor((moment.atUs - failedAtUs) / SECOND_US));

/** Completes a selection to two shops, with one that differs as much as possible in its result. */
export function pairOf(shops: ShopsView, selected: readonly string[]): string[] {
  const order: readonly ShopStatus[] = ['down', 'failing', 'lucky', 'untested', 'up'];
  // A shop that recovered shows more than one that the failure missed.
  const failedAt = ({ id }: ShopEntry): number => shops.moment.shops[id]?.failed ?? 0;
  const entries = shops.entries.toSorted((a, b) => failedAt(b) - failedAt(a));
  const pick = (statuses: readonly ShopStatus[], except?: string): ShopEntry | undefined =>
    [...statuses, 'starting'].flatMap((status) =>
      entries.filter((entry) => entry.id !== except && statusOf(entry, shops) === status),
    )[0];
  const first = shops.entries.find(({ id }) => id === selected[0]) ?? pick(order);
  if (!first) return [];
  const second = selected[1] ?? pick(statusOf(first, shops) === 'up' ? order : ['up', ...order], first.id)?.id;
  return second === undefined ? [first.id] : [first.id, second];
}
