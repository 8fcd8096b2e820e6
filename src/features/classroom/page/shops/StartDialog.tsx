import { useTexts } from '../../../../app/i18n/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Button } from '../../../../app/ui/index.ts';
import { ROUND_IDS } from '../../logic/shops/rounds.ts';
import type { TeacherView } from '../JoinCode.tsx';
import { useSteps } from './steps.ts';
import './shops.css';

export function StartDialog({ view, onClose }: { readonly view: TeacherView; readonly onClose: () => void }) {
  const { t } = useTexts('shops');
  const { send, isSending, hasFailed } = useSteps();
  const count = view.students.length;
  return (
    <Dialog
      open
      onClose={onClose}
      title={t('title')}
      text={t('start.text')}
      closeLabel={t('close')}
      className="shops-start"
    >
      <ol>
        {ROUND_IDS.map((round) => (
          <li key={round}>{t(`rounds.${round}.name`)}</li>
        ))}
      </ol>
      <p>{t('start.kept')}</p>
      <p>{count === 0 ? t('start.nobody') : t('start.joined', { count })}</p>
      {hasFailed && (
        <p className="class__problem" role="alert">
          {t('unreachable')}
        </p>
      )}
      <div className="dialog__buttons">
        <Button disabled={isSending} onClick={() => send('start', { rehearsal: true })}>
          {t('start.rehearse')}
        </Button>
        <Button look="primary" disabled={isSending} onClick={() => send('start')}>
          {t('start.play')}
        </Button>
      </div>
    </Dialog>
  );
}
