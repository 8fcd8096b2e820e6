import type { ActionRecord } from '../../../../protocol/index.ts';
import { translate } from '../../../i18n/index.ts';
import { menuActions } from '../../../feature-api/index.ts';
import { compact, type Action } from '../../document/model.ts';
import { nameForViewer, wordsOfAction } from '../choose.ts';
import { concerns, isRepairing } from '../focus.ts';
import type { Footer, MenuGroup, StatusDocument } from '../model.ts';
import { toldAction, type Situation } from '../situation.ts';
import { OFFERS } from './offers.ts';

const plain = (text: string): string => text.replaceAll('`', '');

function entryOf(action: ActionRecord, { facts, language, pick }: Situation): Action {
  const [name, { title }] = [nameForViewer(action, facts, language), wordsOfAction(action, facts, language)];
  const words = name ? { label: name, description: plain(title) } : { label: plain(title) };
  return { ...words, run: () => pick({ action: action.id }) };
}

/** Whether an open action is a failure that hasn't been repaired, or can't go on. */
const isTrouble = ({ kind, wait, params }: ActionRecord): boolean =>
  !!wait &&
  wait.kind !== 'requests' &&
  params['repairedUs'] === undefined &&
  (/^(node-failure|stop)$/.test(kind) || wait.obstacle !== undefined || wait.kind === 'budget');

/** What the headline isn't about: the other problems, the actions in progress and the earlier results. */
function othersOf(situation: Situation): Pick<Footer, 'sign'> & Record<'current' | 'past', MenuGroup[]> {
  const { topic, action, problem, otherProblems, load, facts, language, pick } = situation;
  const t = translate('steps', language);
  const untold = compact(!toldAction(situation) && action);
  const open = [...untold.filter(({ result }) => !result), ...situation.open];
  const earlier = [...untold.filter(({ result }) => result), ...situation.earlier];
  const distinct = otherProblems.filter(
    (one, at, all) => all.findIndex(({ summary }) => summary === one.summary) === at,
  );
  const overload = compact(topic !== 'load' && load?.isStrained && load.title);
  const problems = [
    ...overload.map((label) => ({ label, run: () => pick({ problem: 'load' }) })),
    ...distinct.map(({ id, summary }) => ({ label: summary, run: () => pick({ problem: id }) })),
  ];
  // What the headline gives as its cause, or is repairing, isn't a second problem.
  const isCause = (one: ActionRecord): boolean =>
    (one.kind === 'stop' && one.subjects.some((id) => id.endsWith(`/${action?.wait?.obstacle}`))) ||
    one === situation.culprit ||
    (one.kind === 'node-repair' && isRepairing(action, facts)) ||
    (topic === 'verdict' && one.id === facts.retry?.fault?.id) ||
    (topic === 'problem' && concerns(problem!, one));
  const failures = open.filter((one) => isTrouble(one) && !isCause(one));
  const count = overload.length + distinct.filter((one) => one.failsRequests || !one.isQuiet).length + failures.length;
  const mayFail =
    overload.length > 0 || distinct.some((one) => one.failsRequests) || failures.some(({ params }) => params['fault']);
  return {
    sign: count > 0 ? { count, isUrgent: mayFail && /^(failing|down)$/.test(facts.users) } : undefined,
    current: [
      { label: translate('status', language)('otherProblems'), actions: problems },
      { label: t('open'), actions: open.map((one) => entryOf(one, situation)) },
    ],
    past: [{ label: t('earlier'), actions: earlier.map((one) => entryOf(one, situation)), isFolded: true }],
  };
}

/** Gives each of the `OFFERS` that applies its place. */
export function footerOf(
  situation: Situation,
  body: StatusDocument['body'],
  hasDetails: boolean,
): StatusDocument['footer'] {
  const offered = OFFERS.flatMap(([place, offer]) =>
    compact(...[offer({ ...situation, hasDetails })].flat()).map((action) => ({ place, action })),
  );
  const first = offered.find(({ place }) => place === 'primary')?.action;
  // The list of steps may have the countdown already.
  const isCounted =
    first?.shortcut && body && 'steps' in body && body.steps.at(-1)?.id === 'wait' && body.steps.at(-1)!.time;
  const primary = first && (isCounted ? { ...first, description: undefined } : first);
  if (situation.topic === 'opening') {
    const [one, other] = situation.hasPanels ? menuActions('status').filter(({ place }) => place === 'link') : [];
    return { primary, links: [one, other] };
  }
  const others = offered.filter(({ action }) => !first?.label.endsWith(action.label));
  const quiet = others.find(({ place }) => place === 'quiet')?.action;
  const rest = others.filter(
    ({ action: { label } }, at) =>
      label !== quiet?.label && others.findIndex((one) => one.action.label === label) === at,
  );
  const groups = [false, true].map((isMenu) => ({
    actions: rest.flatMap(({ place, action }) => ((place === 'menu') === isMenu ? action : [])),
  }));
  const { sign, current, past } = othersOf(situation);
  return { primary, quiet, sign, more: [...current, ...groups, ...past] };
}
