import { paragraphs, type Block } from '../../../app/guide/document/model.ts';
import { isImported } from '../../../app/guide/status/imported.ts';
import { messagesOf } from '../../../app/i18n/index.ts';
import { openDrill } from './open.ts';

/** After an import, the drill is the next thing to do. The offer appears once its text has loaded. */
export function drillOffer(): Block[] {
  const text = isImported() && messagesOf('drillMenu');
  if (!text) return [];
  return [
    ...paragraphs(text.offer),
    { kind: 'actions', actions: [{ label: text.run, primary: true, run: openDrill }] },
  ];
}
