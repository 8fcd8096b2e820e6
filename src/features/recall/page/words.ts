// A round's steps and picks in words.
import { translate, type Language } from '../../../app/i18n/index.ts';
import { blockedText, stepText } from '../../../app/kit/steps/steps.ts';
import type { Try } from '../logic/attempt.ts';
import type { Chain, Event } from '../logic/chain.ts';
import type { Pick } from '../logic/picks.ts';

/** The keys are built from picks and steps, so their type can't be checked. The test of the rounds does that. */
const say = (language: Language, key: string, values: object = {}): string =>
  translate('recall', language)(key as 'title', { ...values });

/** The key of a pick's texts, and the node of a kubelet. */
function partsOf({ component, detail }: Pick): { readonly role: string; readonly node: string | undefined } {
  const [kind = '', node] = component.split('/');
  return { role: detail ?? kind, node };
}

export function pickText(pick: Pick, language: Language): string {
  const { role, node } = partsOf(pick);
  return say(language, `picks.${role}`, { node });
}

/** A pick by itself. What a kubelet does also needs that kubelet's name. */
export const wholePickText = ({ component, detail }: Pick, language: Language): string =>
  detail && component.startsWith('kubelet/')
    ? `${pickText({ component }, language)} (${pickText({ component, detail }, language)})`
    : pickText({ component, detail }, language);

export function eventText({ action }: Chain, event: Event, language: Language): string {
  if (event.step) return stepText(action, event.step, { language });
  if (event.kind === 'blocked') return blockedText(action.wait!, { language });
  return say(language, `remarks.${event.kind}`, event.values);
}

/** What a component or a controller does, and when. */
export const roleText = (pick: Pick & Partial<Event>, language: Language): string =>
  say(language, `roles.${partsOf(pick).role}`, { context: pick.kind });

/** Why a wrong pick has nothing to do when the step at `at` is asked for. */
function idleText({ action, links }: Chain, { pick, at }: Try, language: Language): string {
  const { role, node } = partsOf(pick);
  const failed = action.kind === 'node-failure' ? action.subjects[0] : undefined;
  if (pick.component === action.wait?.obstacle) return say(language, 'idle.stopped');
  if (node && failed === `nodes/${node}`) return say(language, 'idle.powerless', { node });
  const isCounted = role === 'replicaset' && failed && links.slice(at).some(({ kind }) => kind === 'evicted');
  return say(language, `idle.${role}`, { node, context: isCounted ? 'failed' : links[at]!.kind });
}

/** The response to a pick that didn't name the next step. */
export function feedbackText(chain: Chain, one: Try, language: Language): string {
  const { pick, aside } = one;
  if (!aside) return `${roleText(pick, language)} ${idleText(chain, one, language)}`;
  if (!aside.step && !aside.values) return say(language, `arguable.${aside.kind}`);
  return say(language, 'also', { step: eventText(chain, aside, language) });
}
