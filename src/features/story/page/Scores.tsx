import { DecisionMatrix } from '../../../app/kit/components/inside/DecisionMatrix.tsx';
import { useDetails } from '../../../app/kit/components/inside/useDetails.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Button } from '../../../app/ui/index.ts';

interface ScoresProps {
  /** The scheduler that made the decision. */
  readonly actor: string;
  /** `default/web-x` */
  readonly pod: string;
  readonly node: string;
  readonly onClose: () => void;
}

/** The scheduler's filter results and scores for each node. */
export function Scores({ actor, pod, node, onClose }: ScoresProps) {
  const { t } = useTexts('stories');
  const decision = useDetails('kube-scheduler', actor, pod as `${string}/${string}`);
  return (
    <Dialog open onClose={onClose} title={t('scoresOf', { node })} wide>
      {decision?.chosen === node ? (
        <DecisionMatrix decision={decision} />
      ) : (
        <p>{decision === undefined ? t('loading') : t('noScores')}</p>
      )}
      <div className="dialog__buttons">
        <Button onClick={onClose}>{t('close')}</Button>
      </div>
    </Dialog>
  );
}
