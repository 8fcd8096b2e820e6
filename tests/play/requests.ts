// The page has two quantities of failed requests: the share that fails now, and the number since the listed action.
import { actionsOf } from '../../src/app/state/queries/actions.ts';
import { store, viewUs } from '../../src/app/state/index.ts';
import type { ActionRecord, TallyRecord } from '../../src/protocol/index.ts';
import { agree, Finding } from './finding.ts';
import type { Screen } from './screen.ts';
import { saidIn, type Said } from './texts.ts';

const RULE = 'Two numbers of failed requests agree';
const SHARE = /^(stage:traffic|stage:traffic\.(fail|timeOut)|diagnosis:failing|diagnosis:chain\.share)\.(\w+)$/;
const ONE_IN: Readonly<Record<string, number>> = { second: 2, third: 3, fourth: 4, fifth: 5 };

/** The share that a text claims: `0`, `1 in 3`, `most`, `all`, `not most`, or `some` if it gives no amount. */
function shareOf({ key, values }: Said): string | undefined {
  if (/^(stage:traffic\.(healthy|allAnswered|slow)|status:users\.served)$/.test(key)) return '0';
  if (/^(status:users\.failing|load:someTimeOut)$/.test(key)) return 'not most';
  if (/^(status:users\.(failing_most|down)|load:mostTimeOut)$/.test(key)) return 'some';
  const word = SHARE.exec(key)?.[3] ?? '';
  const total = word === 'oneIn' ? Number(values['total']) : ONE_IN[word];
  return total ? `1 in ${total}` : { none: 'all', most: 'most', few: 'some' }[word];
}

const COUNT = /^results:(failed|meanwhile)$/;
const TOTAL = /^results:(inAll|together)$/;

const failedIn = (tallies: readonly TallyRecord[]): number => tallies.reduce((sum, { failed }) => sum + failed, 0);

function checkShares({ guide, stage }: Screen): void {
  const { tallies, playback } = store();
  const nowUs = viewUs(playback.getState());
  const said = [...saidIn(guide, shareOf), ...saidIn(stage, shareOf)];
  const recent = tallies.between(nowUs - 20_000_000, nowUs);
  const isOneService = new Set(recent.map(({ service }) => service)).size <= 1;
  // A share of the requests to one Service isn't a share of all requests.
  const shares = new Set(
    said.map((one) => (!isOneService && one.key.startsWith('diagnosis:failing.') ? 'some' : shareOf(one)!)),
  );
  const deniesMost = shares.delete('not most');
  const isFailing = shares.delete('some') || deniesMost || !shares.has('0');
  const texts = said.map(({ text }) => `"${text}"`).join(', ');
  if (shares.size > 1 || (isFailing && shares.has('0')) || (deniesMost && shares.has('most')))
    throw new Finding(RULE, texts);
  const failedSince = (us: number): boolean => recent.some(({ atUs, failed }) => failed > 0 && atUs > nowUs - us);
  if (said.length > 0 && (isFailing ? !failedSince(5_000_000) : failedSince(500_000)))
    throw new Finding('The share of failed requests is that of now', texts);
}

/** An outage's total counts until its last action's end, from the start of that action or of an earlier one. */
function checkTotal(action: ActionRecord, caption: string): void {
  const { world, tallies } = store();
  for (const { values, text } of saidIn(caption, ({ key }) => TOTAL.test(key))) {
    const starts = actionsOf(world).flatMap(({ atUs }) => (atUs <= action.atUs ? atUs : []));
    const totals = starts.map((fromUs) => failedIn(tallies.between(fromUs, action.closedUs!)));
    if (!totals.includes(values.count)) throw new Finding(RULE, `"${text}" isn't one of ${totals.join(', ')}`);
  }
}

function checkCounts({ stage }: Screen): void {
  const { world, tallies, playback, highlight } = store();
  const action = actionsOf(world).find(({ id }) => id === highlight.getState().listedAction);
  if (!action) return;
  const untilUs = action.closedUs ?? viewUs(playback.getState());
  const failed = failedIn(tallies.between(action.atUs, untilUs));
  const [caption = ''] = [document.querySelector('.guide__text')?.textContent];
  for (const { key, values } of [caption, stage].flatMap((text) => saidIn(text, (said) => COUNT.test(said.key))))
    agree(RULE, key, values['count'], failed);
  checkTotal(action, caption);
}

/** The simulation counts an action's requests, and the page has its own copy of each second's. */
function checkRecords(): void {
  const { world, tallies } = store();
  for (const { id, atUs, closedUs, requests } of actionsOf(world))
    if (requests) agree(RULE, `action ${id}`, failedIn(tallies.between(atUs, closedUs!)), requests.failed);
}

export function checkRequests(screen: Screen): void {
  checkRecords();
  checkShares(screen);
  checkCounts(screen);
}
