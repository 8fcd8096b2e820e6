import { useTexts } from '../i18n/index.ts';
import type { PrivateData } from './private-data.ts';
import './private-data.css';

const MAX_NAMES = 3;

/** Says what a link or a file would reveal. */
export function PrivateDataText({ found: { secrets, hasImportedValues } }: { readonly found: PrivateData }) {
  const { t } = useTexts('privateData');
  return (
    <>
      {secrets && <p>{t('secrets')}</p>}
      {secrets && secrets.length > 0 && (
        <code>{secrets.slice(0, MAX_NAMES).join(', ') + (secrets.length > MAX_NAMES ? ', …' : '')}</code>
      )}
      {hasImportedValues && <p>{t('imported')}</p>}
    </>
  );
}
