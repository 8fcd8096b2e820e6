import { useEffect, useState, type ReactNode } from 'react';
import { useTexts } from '../i18n/index.ts';
import { Button } from '../ui/Button.tsx';
import { privateDataIn, type PrivateData } from './private-data.ts';
import { PrivateDataText } from './PrivateDataText.tsx';

/** Shows a link that encodes `text`. If that has Secrets or imported values, the user has to agree first. */
export function CheckedLink({ text, children }: { readonly text: string; readonly children: ReactNode }) {
  const { t } = useTexts('privateData');
  const [checked, setChecked] = useState<{ readonly text: string; readonly found?: PrivateData | undefined }>();
  useEffect(() => {
    let isWanted = true;
    void privateDataIn([text]).then((found) => isWanted && setChecked({ text, found }));
    return () => void (isWanted = false);
  }, [text]);
  if (text === '') return children;
  if (checked?.text !== text) return null;
  if (!checked.found) return children;
  return (
    <div className="private-data private-data--inline" role="alert">
      <strong>{t('link.title')}</strong>
      <PrivateDataText found={checked.found} />
      <Button onClick={() => setChecked({ text })}>{t('show')}</Button>
    </div>
  );
}
