import { useId } from 'react';
import type { ImageProblem } from '../../../diagnosis/signs/images.ts';
import { useTexts } from '../../i18n/index.ts';
import { Button } from '../../ui/index.ts';
import { sendStandIn } from './send.ts';
import './stand-ins.css';

const MAX_LISTED = 3;

type Choose = (images: readonly string[], button: HTMLElement) => void;

const send: Choose = (images, button) => sendStandIn({ images }, button);

interface StandInOfferProps {
  readonly problems: readonly ImageProblem[];
  /** Default: turns the stand-ins on in the open cluster. */
  readonly onChoose?: Choose;
}

/** Explains why images fail in Kubeglass, and offers a stand-in for each. */
export function StandInOffer({ problems, onChoose = send }: StandInOfferProps) {
  const { t } = useTexts('standIns');
  const images = problems.map(({ image }) => image);
  return (
    <div className="stand-in-offer">
      {problems.slice(0, MAX_LISTED).map((problem) => (
        <Offer key={problem.image} {...problem} onChoose={onChoose} />
      ))}
      {images.length > MAX_LISTED && <p>{t('more', { images: images.slice(MAX_LISTED).join(', ') })}</p>}
      {images.length > 1 && (
        <Button onClick={(event) => onChoose(images, event.currentTarget)}>
          {t('useAll', { number: images.length })}
        </Button>
      )}
      <p className="soft">{t('meaning')}</p>
    </div>
  );
}

function Offer({ image, cause, detail, onChoose }: ImageProblem & { readonly onChoose: Choose }) {
  const { t } = useTexts('standIns');
  const id = useId();
  return (
    <div className="card--well tone--wait stand-in-offer__image">
      <p id={id}>
        <b className="mono">{image}</b> {t(cause)} {detail && <code>{detail}</code>}
      </p>
      <Button aria-describedby={id} onClick={(event) => onChoose([image], event.currentTarget)}>
        {t(detail ? 'replace' : 'use')}
      </Button>
    </div>
  );
}
