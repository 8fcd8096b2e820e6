import { useTexts } from '../../../app/i18n/index.ts';
import { useLocked } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import { PrivateDataText } from '../../../app/export/PrivateDataText.tsx';
import type { ShareLink } from '../../../app/export/share-address.ts';

interface LinkProblemProps {
  readonly link: ShareLink;
  /** The sender wants the link although it contains Secrets. */
  readonly onShareSecrets: () => void;
}

/** Says why there is no link. Renders nothing if the link is ready or still loading. */
export function LinkProblem({ link, onShareSecrets }: LinkProblemProps) {
  const { t } = useTexts('share');
  const isLocked = useLocked();
  if (link.status === 'too-long' || link.status === 'withheld')
    return (
      <p className="card--well tone--wait share__warning" role="status">
        {t(link.status === 'too-long' ? 'tooLong' : isLocked ? 'teacherOnly' : 'secrets.withheld')}
      </p>
    );
  if (link.status !== 'has-secrets') return null;
  return (
    <div className="card--well tone--wait share__warning" role="alert">
      <strong>{t('secrets.title')}</strong>
      <PrivateDataText found={{ secrets: link.names, hasImportedValues: false }} />
      <Button onClick={onShareSecrets}>{t('secrets.confirm')}</Button>
    </div>
  );
}
