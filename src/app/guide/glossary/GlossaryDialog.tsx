import { useMemo, useState } from 'react';
import { useLanguage, useTexts } from '../../i18n/index.ts';
import { createSearch } from '../../search/search.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { termsIn } from './terms.ts';
import './glossary.css';

interface GlossaryDialogProps {
  readonly initialQuery?: string;
  readonly onClose: () => void;
}

/** All terms in alphabetical order, or those that match the search, best first. */
export function GlossaryDialog({ initialQuery = '', onClose }: GlossaryDialogProps) {
  const language = useLanguage();
  const { t } = useTexts('glossary');
  const { t: tSearch } = useTexts('search');
  const [query, setQuery] = useState(initialQuery);
  const { terms, search } = useMemo(() => {
    const entries = termsIn(language).map((term) => ({ ...term, label: term.word, words: [term.english] }));
    return { terms: entries.toSorted((a, b) => a.word.localeCompare(b.word, language)), search: createSearch(entries) };
  }, [language]);
  const found = query.trim() === '' ? terms : search(query);
  return (
    <Dialog open title={t('title')} onClose={onClose}>
      <input
        type="search"
        className="glossary__search"
        aria-label={t('search')}
        placeholder={t('search')}
        value={query}
        onChange={({ currentTarget }) => setQuery(currentTarget.value)}
      />
      <dl className="glossary" tabIndex={0} aria-label={t('title')}>
        {found.map((term) => (
          <div key={term.english}>
            <dt>
              {term.word}
              {term.word !== term.english && <span className="term__english"> {term.english}</span>}
            </dt>
            <dd>{term.text}</dd>
          </div>
        ))}
        {found.length === 0 && (
          <p className="soft">
            {t('none')} {tSearch('glossaryTip')}
          </p>
        )}
      </dl>
    </Dialog>
  );
}
