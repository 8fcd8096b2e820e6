import { translate, type Language } from '../../../app/i18n/index.ts';
import { paragraphs, type GuideDocument } from '../../../app/guide/document/model.ts';
import { actionLabel } from '../../../app/registry/faults/index.ts';
import { store } from '../../../app/state/index.ts';
import type { Action } from '../logic/schema.ts';
import { describeAction } from '../logic/actions.ts';
import { fillAll } from '../logic/values.ts';
import type { Player } from './player.ts';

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

/** What the guide shows while the next step's setup takes effect, which would contradict the previous step's text. */
export function interludeOf({ lesson, state, visits }: Player, language: Language): GuideDocument['step'] | undefined {
  const { at, waiting } = state.getState();
  const setup = fillAll(lesson.steps[at + 1]?.setup ?? [], visits.at(-1)?.values ?? {});
  if (waiting === 'no' || at < 0 || setup.length === 0) return undefined;
  const t = translate('lesson', language);
  // In a challenge or a role, the setup is the fault to find.
  const isSecret =
    lesson.isChallenge ||
    store().world.isConcealed ||
    setup.some((one) => typeof one === 'object' && 'takeOver' in one);
  const actions = isSecret ? [] : [...new Set(setup.map((action) => actionText(action, language)))];
  return {
    id: 'setup',
    title: '',
    blocks: [...paragraphs(...actions), { kind: 'feedback', tone: 'info', text: t('waiting') }],
  };
}
