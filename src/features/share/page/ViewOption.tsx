import type { ComponentProps } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { ViewSelect } from '../../../app/views/ViewSelect.tsx';

/** The choice of a view, with a visible label. */
export function ViewOption(props: ComponentProps<typeof ViewSelect>) {
  const { t } = useTexts('views');
  return (
    <div className="field">
      <span className="field__label" aria-hidden>
        {t('tabs')}
      </span>
      <ViewSelect {...props} />
    </div>
  );
}
