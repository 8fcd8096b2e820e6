import { createRoot } from 'react-dom/client';
import { translate } from '../i18n/index.ts';
import { Button } from '../ui/Button.tsx';
import { Dialog } from '../ui/Dialog.tsx';
import { privateDataIn } from './private-data.ts';
import { PrivateDataText } from './PrivateDataText.tsx';

/**
 * Resolves to true if the texts have nothing private, or once the user agrees to export them anyway. The dialog has its
 * own root, so that it can open over any other.
 */
export async function confirmExport(form: 'file' | 'link', texts: readonly string[]): Promise<boolean> {
  const found = await privateDataIn(texts);
  if (!found) return true;
  const t = translate('privateData');
  const opener = document.activeElement as HTMLElement | null;
  const root = createRoot(document.createElement('div'));
  const isConfirmed = await new Promise<boolean>((resolve) =>
    root.render(
      <Dialog open onClose={() => resolve(false)} title={t(`${form}.title`)}>
        <div className="private-data">
          <PrivateDataText found={found} />
        </div>
        <div className="dialog__buttons">
          <Button onClick={() => resolve(false)}>{t('cancel')}</Button>
          <Button onClick={() => resolve(true)}>{t(`${form}.confirm`)}</Button>
        </div>
      </Dialog>,
    ),
  );
  root.unmount();
  opener?.focus();
  return isConfirmed;
}
