// Who calls whom. Like `AppFacts`, it is plain data.
import type { CallOutcome, LoadReading } from '../../../../protocol/index.ts';
import type { WorkloadCall } from '../../../state/queries/calls.ts';
import type { CallLink } from '../../../kit/traffic/call-order.ts';
import type { Named, Router, Row } from '../model.ts';

export const USERS = 'users';

/** `missing` is a Service that doesn't exist, and `host` is any other address that isn't part of the app. */
export type Card = Named &
  (
    | { readonly type: 'users' | 'missing' | 'host' }
    | { readonly type: 'router'; readonly router: Router }
    | { readonly type: 'row'; readonly row: Row; readonly load: LoadReading | undefined }
  );

export interface Result {
  readonly state: WorkloadCall['state'];
  readonly outcome?: CallOutcome | undefined;
  readonly status?: number | undefined;
  readonly tookUs?: number | undefined;
  /** Set if NetworkPolicies block it. Empty if their names aren't known. */
  readonly policies?: readonly string[] | undefined;
  readonly atUs?: number | undefined;
}

/** The keys of two cards. */
export type Link = CallLink;

export interface Edge extends Link, Result {
  readonly address: string;
  /** Set if the Service doesn't have the port that is called. */
  readonly isWrongPort?: boolean;
  readonly guessedFrom?: string | undefined;
  /** The key of the object that selecting the edge selects. */
  readonly caller?: string | undefined;
}

export interface CallGraph {
  readonly cards: readonly Card[];
  readonly edges: readonly Edge[];
  /** The keys of the cards and the IDs of the edges where failures start. */
  readonly causes: readonly string[];
}

export const idOf = ({ from, to }: Link): string => `${from} ${to}`;
export const touches = ({ from, to }: Link, key: string | undefined): boolean => from === key || to === key;
export const isRouter = (key: string): boolean => /^(ingresses|gateways)\//.test(key);
export const fails = ({ state }: Result): boolean => state === 'failing' || state === 'partial';
export const rowOf = (card: Card | undefined): Row | undefined => (card?.type === 'row' ? card.row : undefined);
export const isTroubled = ({ health, working }: Row): boolean =>
  health === 'down' || health === 'degraded' || working === 0;
