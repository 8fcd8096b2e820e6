import { useState } from 'react';
import { useTexts } from '../../../../app/i18n/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Button } from '../../../../app/ui/index.ts';
import './lesson-image.css';

interface LessonImageProps {
  /** The file name or address in the lesson's text. */
  readonly name: string;
  readonly alt: string;
  /** A data URL, or undefined if the lesson doesn't carry the image. */
  readonly url: string | undefined;
}

/** An image that opens larger when it's selected. One that can't be shown says why. */
export function LessonImage({ name, alt, url }: LessonImageProps) {
  const { t } = useTexts('lessonEditor');
  const [isOpen, setOpen] = useState(false);
  const [damaged, setDamaged] = useState<string>();
  if (url === undefined || url === damaged) {
    const isElsewhere = /^https?:\/\//i.test(name);
    return (
      <p className="card lesson-image lesson-image--missing">
        <b>{t(isElsewhere ? 'image.elsewhere' : url === undefined ? 'image.missing' : 'image.damaged')}</b> {alt}{' '}
        {isElsewhere && (
          <a href={name} target="_blank" rel="noopener noreferrer">
            {t('image.open')}
          </a>
        )}
      </p>
    );
  }
  return (
    <>
      <button type="button" className="card lesson-image" title={t('image.enlarge')} onClick={() => setOpen(true)}>
        <img src={url} alt={alt} onError={() => setDamaged(url)} />
      </button>
      {isOpen && (
        <Dialog open onClose={() => setOpen(false)} title={alt || t('image.title')} className="lesson-image-dialog">
          <img src={url} alt="" />
          <div className="dialog__buttons">
            <Button onClick={() => setOpen(false)}>{t('close')}</Button>
          </div>
        </Dialog>
      )}
    </>
  );
}
