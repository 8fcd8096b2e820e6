import { STORM_ACTOR, type MarkRecord, type StormFault } from '../../../protocol/index.ts';
import { formatDuration, formatVirtual, translate, type Language } from '../../i18n/index.ts';
import { describeFault, faultTargetName } from '../../registry/faults/index.ts';
import { describeStandIn } from '../../registry/stand-ins/describe.ts';
import { splitObjectKey } from '../../state/index.ts';
import { compact } from '../document/model.ts';
import { endingSentences } from './ending.ts';
import type { StatusFacts } from './facts.ts';
import { describeCommand, describeDecision } from './news.ts';
import type { Recovery } from './recovery.ts';

export interface Headline {
  readonly topic:
    | 'loading'
    | 'past'
    | 'outage'
    | 'recovery'
    | 'retry'
    | 'opening'
    | 'news'
    | 'setup'
    | 'summary'
    | 'problem'
    | 'load';
  readonly eyebrow: string;
  readonly title: string;
  readonly text?: string;
}

/** Chooses the most important thing to say, and says only what the facts support. */
export function headlineOf(facts: StatusFacts, language: Language): Headline {
  const t = translate('status', language);
  const { cluster, outage, recovery, returned, retry, news, setup, pods, users } = facts;
  const eyebrow = t('eyebrow');
  if (cluster === 'loading') return { topic: 'loading', eyebrow, title: '' };
  if (outage) return outageHeadline(outage, language);
  if (recovery) return recoveryHeadline(recovery, facts, language);
  if (facts.isPast) {
    const time = formatVirtual(facts.nowUs).slice(0, 8);
    return { topic: 'past', eyebrow, title: t('past.title', { time }), text: t('past.text') };
  }
  if (retry?.pending)
    return { topic: 'retry', eyebrow, title: t('retry.title'), text: t('retry.text', { count: retry.failed }) };
  if (facts.invitesPull) return { topic: 'retry', eyebrow, title: t('pull.title'), text: t('pull.text') };
  if (returned) {
    const text =
      returned.pods > 0
        ? t(returned.hasNewPods ? 'returned.scheduled' : 'returned.kept', { count: returned.pods })
        : t('returned.empty');
    return { topic: 'news', eyebrow, title: t('returned.title', returned), text };
  }
  // The kubelet's reasons would blame the app for what may be a limit of the simulation.
  const hasUnknownImage = facts.imageProblems?.some(({ cause }) => cause === 'unknown');
  if (hasUnknownImage && (!news || news.kind === 'why'))
    return { topic: 'news', eyebrow, title: t('standIn.cannotRun') };
  const latest = news && cluster !== 'demo' ? newsOf(news, facts, language) : undefined;
  if (latest?.title) return { topic: 'news', eyebrow, ...latest };
  if (setup) {
    const values = { node: setup.node };
    const [title, text] = [t(`setup.${setup.step}.title`, values), t(`setup.${setup.step}.text`, values)];
    return { topic: 'setup', eyebrow, title, text };
  }
  const summary = (title: string, text: string): Headline => ({ topic: 'summary', eyebrow, title, text });
  if (users === 'failing' || users === 'down') return { topic: 'news', eyebrow, title: t(`users.${users}`) };
  if (facts.exploring && pods.total > 0) return summary(t('explore.title'), t('explore.text'));
  if (cluster === 'demo') return { topic: 'opening', eyebrow, title: t('opening.title'), text: t('opening.text') };
  if (pods.total === 0) return summary(t('empty.title'), t('empty.text'));
  if (pods.ready >= pods.total) return summary(t('allReady.title', { count: pods.total }), t('allReady.text'));
  return summary(t('someReady.title', { ready: pods.ready, count: pods.total }), t('someReady.text'));
}

function outageHeadline(outage: NonNullable<StatusFacts['outage']>, language: Language): Headline {
  const t = translate('status', language);
  const { component, other = '', waiting, next, few } = outage;
  const name = component === 'cloud' ? t('outage.cloud') : component;
  const isOff = outage.state === 'off' && outage.isOnWorker;
  return {
    topic: 'outage',
    eyebrow: t('outage.eyebrow', { name }),
    title: waiting > 0 ? t('outage.pending', { count: waiting }) : t(`outage.title.${component}`),
    text:
      few && next !== 'restart' ? t('outage.quorum', few) : t(`outage.text.${isOff ? 'off' : next}`, { name, other }),
  };
}

function recoveryHeadline(recovery: Recovery, facts: StatusFacts, language: Language): Headline {
  const t = translate('status', language);
  const { node, stage, cause, startUs, evicted, replacements, unreplaced } = recovery;
  const { users } = facts;
  const headline = (title: string, ...sentences: readonly (string | false | undefined)[]): Headline => ({
    topic: 'recovery',
    eyebrow: t(`recovery.eyebrow.${stage === 'stopping' ? 'stopping' : cause}`, { node }),
    title,
    text: compact(...sentences).join(' '),
  });
  const traffic = users !== 'none' && t(`users.${users}`);
  const grace = formatDuration(recovery.graceUs, language);
  const sinceBeatUs = Math.round((startUs + recovery.graceUs - (recovery.dueUs ?? Infinity)) / 1_000_000) * 1_000_000;
  switch (stage) {
    case 'stopping':
    case 'returning':
    case 'unnoticed':
      return headline(
        t(`recovery.${stage}.title`, { node }),
        t(`recovery.${stage}.text`, { node, grace }),
        stage === 'unnoticed' &&
          sinceBeatUs > 0 &&
          t('recovery.lastBeat', { before: formatDuration(sinceBeatUs, language) }),
        stage === 'unnoticed' && recovery.dueUs !== undefined && sinceBeatUs < 0 && t('recovery.countsAgain'),
      );
    case 'tolerating':
      return headline(t('recovery.tolerating.title', { node }), traffic, t('recovery.tolerating.text'));
    case 'replacing': {
      // The replacements are created one by one, which mustn't change the headline.
      const count = Math.max(1, replacements.length, evicted - unreplaced.length);
      return headline(t(`recovery.${recovery.isUnschedulable ? 'unscheduled' : 'replacing'}`, { count }), traffic);
    }
    case 'settled': {
      const [title, ...sentences] = endingSentences(recovery, facts, language);
      return headline(title!, ...sentences);
    }
  }
}

function newsOf(mark: MarkRecord, facts: StatusFacts, language: Language): Pick<Headline, 'title' | 'text'> {
  const t = translate('status', language);
  const { standby } = facts;
  if (mark.kind === 'why') return describeDecision(mark, language);
  if (standby && mark.kind === 'fault' && mark.about === standby.actor) {
    const values = { name: standby.component, other: standby.other ?? '' };
    return { title: t('outage.standby', values), text: t('outage.text.spare', values) };
  }
  if (facts.commandFailed) return { title: t('commandFailed.title'), text: t('commandFailed.text') };
  const { method, about } = mark;
  const isStorm = mark.actor === STORM_ACTOR;
  if (mark.kind === 'fault') {
    if (!isStorm) return { title: describeFault(method, about, language) };
    return { title: t(`storm.${method as StormFault}`, { what: faultTargetName(method, about, language) }) };
  }
  const rate = /^traffic (\S+)\/s$/.exec(method)?.[1];
  if (rate !== undefined)
    return { title: t(isStorm ? 'storm.users' : 'traffic', { name: splitObjectKey(about).name, rate }) };
  if (method === 'kubectl apply -f -') return { title: t('applied') };
  if (method === 'kubectl delete -f -') return { title: t('deleted') };
  if (method === 'import') return { title: t('imported') };
  return { title: describeStandIn(method, about, language) ?? describeCommand(`${method} ${about}`.trim(), language) };
}
