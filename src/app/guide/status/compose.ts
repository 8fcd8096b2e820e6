// Puts a status's five parts together.
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { translate } from '../../i18n/index.ts';
import { droppedPod } from '../../kit/gestures/dropped-pod.ts';
import { shortPodName } from '../../../read-cluster/pod-names.ts';
import { podsIn, say } from '../../kit/steps/names.ts';
import { store } from '../../state/index.ts';
import { compact } from '../document/model.ts';
import { bodyOf } from './body.tsx';
import { voiceFor, wordsOfAction } from './choose.ts';
import { orphanOf } from './focus.ts';
import { footerOf } from './footer/footer.ts';
import { hasHiddenValues, isImported } from './imported.ts';
import { sentencesIn, type StatusDocument } from './model.ts';
import { laterText } from './news.ts';
import { answerOf } from './next/invitations.ts';
import { toldAction, type Situation } from './situation.ts';
import { DEMO_NODE } from './usePullableNode.ts';
import { isAboutRun } from './zero/attempt.ts';
import { flawText } from './zero/words.ts';

/** Says that pods can't move, from the time that one is dropped on another node until the user's next change. */
function droppedPodText({ action, facts, language }: Situation): string | false {
  const name = droppedPod.getState();
  const isDropped = name !== '' && action?.kind === 'delete-pod' && action.subjects[0]!.endsWith(`/${name}`);
  return (
    isDropped &&
    action === facts.actions.at(-1) &&
    translate('status', language)('cannotMove', { name: shortPodName(name) })
  );
}

/** Says that the namespace filter hides what the action is about or waits for. */
function hiddenText({ action, facts: { filtered, hidesNames }, language }: Situation): string | false {
  if (!filtered || !action) return false;
  const t = translate('status', language);
  const [{ shows }, subject = '', waiting = []] = [store().world.filter, action.subjects[0], action.wait?.objects];
  if (!shows(subject)) return t('filter.elsewhere', { namespace: splitObjectKey(subject).namespace });
  return !hidesNames && waiting.length > 0 && !waiting.some(shows) && t('filter.waiting');
}

/** What a count of pods leaves out. An import's summary counted all of them. */
function uncountedText({ facts: { filtered, hidesNames }, language }: Situation): string {
  const keys = isImported() ? store().world.byResource.keys('pods') : [];
  const count = keys.filter((key) => key.startsWith('pods/kube-system/')).length;
  const t = translate('status', language);
  return compact(
    !!filtered?.hiddenPods && !hidesNames && t('filter.hides', { ...filtered, count: filtered.hiddenPods }),
    keys.some((key) => /^pods\/(ingress-nginx|nginx-gateway)\//.test(key)) && t('withController'),
    count > 0 && t('systemPods', { count }),
  ).join(' ');
}

/** Says what is still lost, if that isn't the listed action's doing. */
function culpritText({ culprit, facts, language }: Situation): string | false {
  if (!culprit) return false;
  const [voice, orphan] = [voiceFor(culprit, facts, language), orphanOf(culprit, facts)];
  const pods = podsIn({ objects: [orphan ?? ''], count: 1 }, voice);
  return say(voice, orphan ? 'stalls:stillLost' : 'stalls:still', { pods, ...wordsOfAction(culprit, facts, language) });
}

/** All that there is to say below the headline, the most important first. */
function sentencesOf(situation: Situation): string[] {
  const { topic, text, action, load, facts, language } = situation;
  const { commandFailed, news, isPast, preset, retry } = facts;
  const t = translate('status', language);
  const [first, ...rest] = sentencesIn(text);
  if (topic === 'past' || topic === 'verdict' || (topic === 'news' && !action)) return sentencesIn(text);
  if (topic === 'opening') {
    const canDrag = !preset && store().view.getState().name === 'cluster';
    return sentencesIn(text, canDrag && t('opening.prompt', { node: DEMO_NODE }));
  }
  const isPreparing = !isPast && retry && !retry.fault;
  const isLostOtherwise = retry?.outcome === 'lost' && action !== retry.fault && isAboutRun(retry, action);
  const caveat = hasHiddenValues() && t('hiddenValues');
  return sentencesIn(
    commandFailed === true && !isPast && (!action || !!action.result) && t('commandFailed.note'),
    isPreparing && retry.flaw && flawText(retry.flaw, retry, language),
    isLostOtherwise && t('zero.lost', { count: retry.fault!.requests!.failed }),
    topic === 'action' && culpritText(situation),
    !action && caveat,
    hiddenText(situation),
    droppedPodText(situation),
    topic === 'summary' && uncountedText(situation),
    topic === 'action' && preset && answerOf(preset, facts.actions, language),
    first,
    topic === 'action' && isPreparing && !retry.flaw && t('retry.reminder'),
    topic === 'action' && news && laterText(news, action!, language),
    ...rest,
    ...(topic === 'problem' ? situation.problem!.effects : []),
    topic !== 'load' && !load?.isStrained && load?.scaling,
    action && caveat,
    action?.isShared && translate('steps', language)('shared'),
  );
}

export function composeStatus(situation: Situation): StatusDocument {
  const { topic, eyebrow, title, action, facts, language } = situation;
  const label = translate('status', language)('label');
  const id = action ? `${action.id} ${action.result !== undefined}` : isImported() ? 'imported' : 'status';
  const past = facts.isPast === true && topic !== 'past' && translate('steps', language)('past');
  const cause = { text: compact(past, eyebrow).join(' · '), command: toldAction(situation)?.line };
  const parts = { label, id, cause, headline: title };
  if (topic === 'loading' || topic === 'sending')
    return { ...parts, sentences: [], footer: { primary: situation.hurry } };
  const [first, second, ...rest] = sentencesOf(situation);
  const { body, hasDetails } = bodyOf(situation, rest);
  const sentences = compact(first, second) as [string?, string?];
  return { ...parts, sentences, body, footer: footerOf(situation, body, hasDetails) };
}
