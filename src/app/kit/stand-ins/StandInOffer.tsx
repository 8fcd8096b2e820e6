import { useId } from 'react';
import type { ImageProblem } from '../../../diagnosis/signs/images.ts';
import { useTexts } from '../../i18n/index.ts';
import { Button } from '../../ui/index.ts';
import { sendStandIn } from './send.ts';
import './stand-ins.css';

const MAX_LISTED = 3;

/** Explains why images fail in Kubeglass, and offers a stand-in for each. */
export function StandInOffer({ problems }: { readonly problems: readonly ImageProblem[] }) {
  const { t } = useTexts('standIns');
  const images = problems.map(({ image }) => image);
  return (
    <div className="stand-in-offer">
      {problems.slice(0, MAX_LISTED).map((problem) => (
        <Offer key={problem.image} {...problem} />
      ))}
      {images.length > MAX_LISTED && <p>{t('more', { images: images.slice(MAX_LISTED).join(', ') })}</p>}
      {images.length > 1 && (
        <Button onClick={(event) => sendStandIn({ images }, event.currentTarget)}>
          {t('useAll', { number: images.length })}
        </Button>
      )}
      <p className="soft">{t('meaning')}</p>
    </div>
  );
}

function Offer({ image, cause, detail }: ImageProblem) {
  const { t } = useTexts('standIns');
  const id = useId();
  return (
    <div className="card--well tone--wait stand-in-offer__image">
      <p id={id}>
        <b className="mono">{image}</b> {t(cause)} {detail && <code>{detail}</code>}
      </p>
      <Button aria-describedby={id} onClick={(event) => sendStandIn({ images: [image] }, event.currentTarget)}>
        {t(detail ? 'replace' : 'use')}
      </Button>
    </div>
  );
}
