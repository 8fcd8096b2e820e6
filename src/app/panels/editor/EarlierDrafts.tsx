import { useEffect } from 'react';
import { useStore } from 'zustand';
import { type Language, useLanguage, useTexts } from '../../i18n/index.ts';
import type { Draft, EarlierDraft } from '../../state/storage/draft.ts';
import { Select } from '../../ui/index.ts';

const TITLE_LENGTH = 28;

/** A lesson's title, the first kind and name in a YAML text, or else its first line. */
function titleOf(text: string): string {
  const start = text.slice(0, 2_000);
  const kind = /^kind: *(\S+)/m.exec(start)?.[1];
  const name = /\bname: *([^\n,}]+)/.exec(start)?.[1];
  const title =
    /^title: *(.+)/m.exec(start)?.[1] ??
    (name === undefined ? start.trim().split('\n', 1)[0]! : `${kind ?? ''} ${name}`.trim());
  return title.length > TITLE_LENGTH ? `${title.slice(0, TITLE_LENGTH)}…` : title;
}

export const draftLabel = ({ text, savedAtMs }: EarlierDraft, language: Language): string =>
  `${titleOf(text)} · ${new Date(savedAtMs).toLocaleString(language, { dateStyle: 'short', timeStyle: 'short' })}`;

/** Lets the user bring back a text that an example, a file or another tab replaced. Hidden if there is none. */
export function EarlierDrafts({ draft }: { readonly draft: Draft }) {
  const { t } = useTexts('panels');
  const language = useLanguage();
  const earlier = useStore(draft.state, (state) => state.earlier);
  useEffect(() => {
    const refresh = (): void => draft.refresh();
    refresh();
    addEventListener('storage', refresh);
    return () => removeEventListener('storage', refresh);
  }, [draft]);
  if (earlier.length === 0) return null;
  const options = earlier.map((one) => ({ value: one.id, label: draftLabel(one, language) }));
  return (
    <Select
      label={t('drafts')}
      placeholder={`${t('drafts')} (${earlier.length})`}
      value=""
      options={options}
      onChange={(id) => draft.restore(earlier.find((one) => one.id === id)!.text)}
    />
  );
}
