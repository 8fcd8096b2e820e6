import type { ViewName } from '../../../protocol/teaching/views.ts';
import { useTexts } from '../../i18n/index.ts';
import { navigate } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';

/** Opens a view of the stage, from a panel that leaves the drawing to it. */
export function OpenView({ name, subject }: { readonly name: ViewName; readonly subject?: string | undefined }) {
  const { t } = useTexts('views');
  const open = (): void => {
    navigate({ mode: 'stage', view: name, subject });
  };
  return <Button onClick={open}>{t('open', { figure: t(`figure.${name}`) })}</Button>;
}
