import type { Block } from '../../../../app/guide/document/model.ts';
import { translate, type Language } from '../../../../app/i18n/index.ts';
import { actionLabel } from '../../../../app/kit/faults/index.ts';
import { store } from '../../../../app/state/index.ts';
import type { Action } from '../../logic/schema.ts';
import { performVisibly } from '../player/perform.ts';

/** An action with the button that performs it. */
export function actionBlock(action: Action, language: Language, focus: boolean): Exclude<Block, { kind: 'question' }> {
  const t = translate('lesson', language);
  const run = (): void => performVisibly(store(), action, true);
  if (typeof action === 'string') return { kind: 'command', line: action.trimEnd(), run, focus };
  if ('apply' in action) return { kind: 'yaml', text: action.apply, action: { label: t('apply'), run, focus } };
  if ('sleep' in action) return { kind: 'note', text: t('sleep', { duration: action.sleep }) };
  const label =
    'traffic' in action
      ? t('traffic', { name: action.traffic.replace(/^default\//, ''), rate: action.requestsPerSecond })
      : actionLabel({ fault: action.fault, target: [action.target].flat().join(', ') });
  return { kind: 'actions', actions: [{ label, primary: true, focus, run }] };
}
