import type { TallyRecord } from '../../../protocol/index.ts';

/** How the users' requests ended, second by second. */
export type RequestCounts = readonly Pick<TallyRecord, 'atUs' | 'answered' | 'failed'>[];

export const failedIn = (counts: RequestCounts): number => counts.reduce((sum, { failed }) => sum + failed, 0);
