import { useTexts } from '../../../../app/i18n/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Button } from '../../../../app/ui/index.ts';

interface ConfirmationProps {
  readonly title: string;
  readonly text: string;
  /** The label of the button that goes on. */
  readonly action: string;
  readonly onConfirm: () => void;
  readonly onClose: () => void;
}

export function Confirmation({ action, onConfirm, ...props }: ConfirmationProps) {
  const { t } = useTexts('shops');
  return (
    <Dialog open {...props}>
      <div className="dialog__buttons">
        <Button onClick={props.onClose}>{t('cancel')}</Button>
        <Button look="primary" onClick={() => (props.onClose(), onConfirm())}>
          {action}
        </Button>
      </div>
    </Dialog>
  );
}
