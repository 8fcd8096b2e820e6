import type { MarkRecord } from '../../../protocol/index.ts';
import { translate, whyText, type Language } from '../../i18n/index.ts';
import type { Store } from '../../state/index.ts';
import type { Words } from './steps/waits.ts';
import { chooseStatus } from './choose.ts';
import { readFacts } from './facts.ts';

/** A recording has no terminal or inspector, so its caption gives a reason or a kubectl line in full. */
function inFull(mark: MarkRecord, language: Language): string | undefined {
  const { kind, method, about, params } = mark;
  if (kind === 'why') return method === 'kube-scheduler.failed' ? undefined : whyText(language, method, params, mark);
  if (!/^(kubectl|k) /.test(method) || method.endsWith(' -f -')) return undefined;
  return translate('status', language)('ran', { line: `${method} ${about}`.trim() });
}

/** What the guide said at the moment that is shown, with `mark` as the latest event, in a clip from `fromUs`. */
export function captionOf(store: Store, mark: MarkRecord | undefined, language: Language, fromUs: number): Words {
  const facts = { ...readFacts(store), cluster: 'other', isPast: false, retry: undefined, invitesPull: false } as const;
  const actions = facts.actions.filter(({ result }) => !result || result.atUs >= fromUs);
  const news = facts.news && facts.news.atUs >= fromUs ? facts.news : undefined;
  const { topic, title, text } = chooseStatus({ ...facts, actions, news }, language);
  const event = mark && inFull(mark, language);
  // A summary's text suggests what to do next, which doesn't apply to a recording.
  if (topic === 'summary') return { title: event ?? title };
  return { title, text: event ?? text ?? '' };
}
