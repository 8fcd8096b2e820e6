import { useState } from 'react';
import { CheckedLink } from '../../../app/export/CheckedLink.tsx';
import { useTexts } from '../../../app/i18n/index.ts';
import { Button, copyText } from '../../../app/ui/index.ts';

/** Mail and chat programs may cut off a link with more characters than this. */
export const LONG_LINK = 8_000;

interface CopyLinkProps {
  readonly link: string;
  /** What the link encodes. */
  readonly content: string;
  readonly label: string;
  readonly primary?: boolean;
}

/** A link in a field that selects all of it, with a button that copies it. */
export function CopyLink({ link, content, label, primary }: CopyLinkProps) {
  const { t } = useTexts('homework');
  const [copied, setCopied] = useState('');
  const copy = async (): Promise<void> => setCopied((await copyText(link)) ? link : '');
  return (
    <CheckedLink text={content}>
      <div className="homework__row">
        <input readOnly aria-label={label} value={link} onFocus={({ target }) => target.select()} />
        <Button look={primary ? 'primary' : 'plain'} aria-live="polite" onClick={() => void copy()}>
          {t(copied === link ? 'copied' : 'copyLink')}
        </Button>
      </div>
    </CheckedLink>
  );
}
