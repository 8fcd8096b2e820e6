import type { MarkRecord } from '../../../protocol/index.ts';
import { translate, whyText, type Language } from '../../i18n/index.ts';
import { readGravest } from '../../stage/failures/useOutage.ts';
import type { Store } from '../../state/index.ts';
import { readFacts } from './facts.ts';
import { headlineOf, type Headline } from './headline.ts';

/** A recording has no terminal or inspector, so its caption gives a reason or a kubectl line in full. */
function inFull(mark: MarkRecord, language: Language): string | undefined {
  const { kind, method, about, params } = mark;
  if (kind === 'why' && method !== 'kube-scheduler.failed') return whyText(language, method, params, mark);
  if (!/^(kubectl|k) /.test(method) || method.endsWith(' -f -')) return undefined;
  return translate('status', language)('ran', { line: `${method} ${about}`.trim() });
}

/** What the guide would have said at the moment that is shown, with `news` as the latest event. */
export function captionOf(
  store: Store,
  news: MarkRecord | undefined,
  language: Language,
): Pick<Headline, 'title' | 'text'> {
  const { outage, recovery, nowUs, pods, users, returned } = readFacts(store, readGravest(store));
  const facts = { cluster: 'other', nowUs, pods, users } as const;
  const event = news && (inFull(news, language) ?? headlineOf({ ...facts, news }, language).title);
  const { topic, title, text } = headlineOf({ ...facts, outage, recovery, returned }, language);
  // A summary's text suggests what to do next, which doesn't apply to a recording.
  if (topic === 'summary') return { title: event ?? title };
  return { title, text: event ?? text ?? '' };
}
