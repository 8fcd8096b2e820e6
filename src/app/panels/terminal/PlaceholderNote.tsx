import type { OutputRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { editBehavior } from '../../kit/stand-ins/edit-behavior.ts';
import { allowsStandIns } from '../../kit/stand-ins/problems.ts';
import { store } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';

/** Says that a response didn't come from the real program, and leads to the form that changes it. */
export function PlaceholderNote({ pod, image }: NonNullable<OutputRecord['placeholder']>) {
  const { t } = useTexts('behavior');
  return (
    <p className="terminal__hint" role="note">
      {t('placeholder', { image })}{' '}
      {allowsStandIns(store()) && store().world.object(pod) && (
        <Button onClick={() => editBehavior(pod)}>{t('give')}</Button>
      )}
    </p>
  );
}
