import { useTexts } from '../../../app/i18n/index.ts';
import { useLocked } from '../../../app/state/index.ts';
import { Button } from '../../../app/ui/index.ts';
import type { ShareLink } from '../../../app/export/share-address.ts';

const MAX_NAMES = 3;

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
  const { names } = link;
  return (
    <div className="card--well tone--wait share__warning" role="alert">
      <strong>{t('secrets.title')}</strong>
      {names.length > 0 && (
        <code>{names.slice(0, MAX_NAMES).join(', ') + (names.length > MAX_NAMES ? ', …' : '')}</code>
      )}
      <p>{t('secrets.text')}</p>
      <Button onClick={onShareSecrets}>{t('secrets.confirm')}</Button>
    </div>
  );
}
