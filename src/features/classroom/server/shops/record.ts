import type { RequestCounts, RoundId, ShopResult, ShopSetup, ShopsMoment } from '../../../../protocol/class-shops.ts';
import type { SessionFile } from '../../../../protocol/index.ts';
import type { Speed } from '../../../../hosts/node/options.ts';
import { ROUNDS, SECOND_US } from '../../logic/shops/rounds.ts';

export interface RoundRecord {
  readonly isRehearsal: boolean;
  readonly round: RoundId;
  /** The seed of the round's cluster, which tells it from any other. */
  readonly seed: string;
  readonly attempt: number;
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
