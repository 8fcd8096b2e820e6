import type { RequestCounts, RoundId, ShopResult, ShopSetup, ShopsMoment, ShopsTry } from '../../../../protocol/host/class-shops.ts';
import type { SessionFile } from '../../../../protocol/index.ts';
import type { Speed } from '../../../../hosts/node/options.ts';
import { SECOND_US } from '../../../../protocol/time.ts';
import { ROUNDS } from '../../logic/shops/rounds.ts';
import { judge } from '../../logic/shops/judge.ts';

export interface RoundRecord {
  readonly isRehearsal: boolean;
  readonly round: RoundId;
  /** The seed of the round's cluster, which tells it from any other. */
  readonly seed: string;
  readonly attempt: number;
  /** The finished tries before this one, in all rounds. */
  readonly tries: readonly ShopsTry[];
  /** The results of the last try, by namespace. */
  readonly previous?: Readonly<Record<string, ShopResult | undefined>> | undefined;
  /** Each shop when the failure began, by namespace. */
  readonly failure?: Readonly<Record<string, { readonly setup: ShopSetup; readonly requests: RequestCounts }>> | undefined;
}

/** What `--data` saves of the activity. The fields are separate because the journal rewrites each one that changes. */
export interface ShopsState {
  readonly shops: RoundRecord | null;
  /** The current failure, from its start. */
  readonly shopMoments: readonly ShopsMoment[];
  /** The class's own cluster, which returns when the activity ends. */
  readonly beforeShops: { readonly session: SessionFile; readonly speed: Speed; readonly paused: boolean } | null;
}

export const NO_SHOPS: ShopsState = { shops: null, shopMoments: [], beforeShops: null };

export const pollOf = ({ seed, attempt }: RoundRecord): string => `${seed}-${attempt}`;

/** When the failure that began with the first moment is over. */
export const endOf = ({ round }: RoundRecord, [first]: readonly ShopsMoment[]): number =>
  first!.atUs + ROUNDS[round].seconds * SECOND_US;

export const isOver = ({ shops, shopMoments }: ShopsState): boolean =>
  shops?.failure !== undefined && shopMoments.at(-1)!.atUs >= endOf(shops, shopMoments);

/** Undefined until the failure is over, and for a shop that started late. */
export function resultOf(state: ShopsState, id: string): ShopResult | undefined {
  const start = state.shops?.failure?.[id];
  return start && isOver(state) ? judge(state.shops!.round, id, start.setup, state.shopMoments) : undefined;
}

/** The finished tries, including the current one. */
export function triesOf(state: ShopsState): readonly ShopsTry[] {
  if (!state.shops || !isOver(state)) return state.shops?.tries ?? [];
  const { round, tries, failure = {} } = state.shops;
  const ids = Object.keys(failure).filter((id) => resultOf(state, id)!.outcome !== 'untested');
  return [...tries, { round, shops: ids.length, up: ids.filter((id) => resultOf(state, id)!.outcome === 'up').length }];
}

/** The round after a return to before its failure. An unfinished failure isn't a try, so its predictions stay. */
export function beforeFailure(state: ShopsState): RoundRecord {
  const { failure = {}, ...record } = state.shops!;
  if (!isOver(state)) return record;
  const previous = Object.fromEntries(Object.keys(failure).map((id) => [id, resultOf(state, id)]));
  return { ...record, attempt: record.attempt + 1, previous, tries: triesOf(state) };
}
