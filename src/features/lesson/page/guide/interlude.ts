import { translate, type Language } from '../../../../app/i18n/index.ts';
import { paragraphs, type Block, type GuideDocument } from '../../../../app/guide/document/model.ts';
import { actionLabel } from '../../../../app/kit/faults/index.ts';
import { store } from '../../../../app/state/index.ts';
import type { Action } from '../../logic/schema.ts';
import { describeAction } from '../../logic/actions.ts';
import { fillAll } from '../../logic/values.ts';
import { textAt } from './document.ts';
import type { Player } from '../player/player.ts';

/** The kinds and names in a manifest, such as "Deployment `search`". */
const objectsIn = (manifest: string): string =>
  [...manifest.matchAll(/^kind: *(\w+)[^]*?\bname: *['"]?([\w.-]+)/gm)]
    .map(([, kind, name]) => `${kind} \`${name}\``)
    .join(', ');

/** An action as the guide's text. */
export function actionText(action: Action, language: Language): string {
  if (typeof action === 'object' && 'fault' in action)
    return actionLabel({ fault: action.fault, target: [action.target].flat().join(', ') });
  if (typeof action === 'object' && 'traffic' in action) {
    const name = action.traffic.replace(/^default\//, '');
    return translate('lesson', language)('setup.traffic', { name, rate: action.requestsPerSecond });
  }
  const objects = typeof action === 'object' && 'apply' in action ? objectsIn(action.apply) : '';
  if (objects !== '') return translate('lesson', language)('setup.apply', { objects });
  return `\`${describeAction(action).split('\n')[0]!.replaceAll('`', "'")}\``;
}

/** A script would need an explanation of its own. */
export const isScript = (action: Action): boolean =>
  typeof action === 'string' && /^sleep |[$|;&{\n]/.test(action.trim());

/** What the guide shows while the next step's setup takes effect, which would contradict the previous step's text. */
export function interludeOf(player: Player, language: Language): GuideDocument['step'] | undefined {
  const { lesson, state, visits } = player;
  const { at, waiting } = state.getState();
  if (waiting === 'no' || at < 0) return undefined;
  const text = textAt(player, at + 1, language);
  const setup = fillAll(lesson.steps[at + 1]!.setup, visits.at(-1)!.values);
  if (setup.length === 0 && !text.step.waiting) return undefined;
  // In a challenge or a role, the setup is the fault to find.
  const isSecret =
    lesson.isChallenge ||
    store().world.isConcealed ||
    setup.some((one) => typeof one === 'object' && 'takeOver' in one);
  const actions = setup.filter((action) => !isSecret && !isScript(action));
  const said: Block[] = text.step.waiting
    ? [{ kind: 'paragraph', text: text.inline(text.step.waiting) }]
    : paragraphs(
        actions.length > 0 ? translate('lesson', language)('setup.intro') : undefined,
        ...new Set(actions.map((action) => actionText(action, language))),
      );
  return {
    id: 'setup',
    title: '',
    blocks: [...said, { kind: 'feedback', tone: 'info', text: translate('lesson', language)('waiting') }],
  };
}
