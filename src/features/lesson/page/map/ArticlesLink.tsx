import { useEffect, useState } from 'react';
import { useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { isSingleFile } from '../../../../app/ui/single-file.ts';

/**
 * The package has the same page as a site, without the articles, so only the host can tell whether they are there. It's
 * asked for their style sheet, because some hosts answer any path with a page.
 */
async function hasArticles(): Promise<boolean> {
  const { embedded, feed } = store().options;
  // On a server, a figure's frame would open the server's cluster.
  if (isSingleFile() || embedded || feed) return false;
  const response = await fetch('lessons/page.css', { method: 'HEAD' }).catch(() => undefined);
  return response?.ok === true && /css/.test(response.headers.get('content-type') ?? '');
}

/** Links to the index of articles, if the host has them. */
export function ArticlesLink() {
  const { t } = useTexts('lesson');
  const language = useLanguage();
  const [isShown, setShown] = useState(false);
  useEffect(() => void hasArticles().then(setShown), []);
  if (!isShown) return null;
  return (
    <a className="link" href={language === 'en' ? 'lessons/' : `${language}/lessons/`} target="_blank" rel="noreferrer">
      {t('course.articles')}
    </a>
  );
}
