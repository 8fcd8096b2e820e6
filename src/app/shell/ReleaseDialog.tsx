import { useEffect, useState, type FormEvent } from 'react';
import { splitObjectKey } from '../../read-cluster/objects.ts';
import { useTexts } from '../i18n/index.ts';
import { IMAGE_PATTERN, setImageCommand } from '../stage/desired-state/commands.ts';
import { kubectl } from '../kit/gestures/actions.ts';
import { nextVersionOf, releasedKey } from '../kit/changes/release.ts';
import { store } from '../state/index.ts';
import { Dialog } from '../ui/Dialog.tsx';
import { Button } from '../ui/index.ts';
import { Field } from '../ui/Field.tsx';
import './release-dialog.css';

interface Container {
  readonly name: string;
  readonly image: string;
}

/** A version by itself would be taken for the name of an image. */
const IMAGE = new RegExp(`^(?!v?[\\d.]+$)${IMAGE_PATTERN}$`);

/** Asks for the new images of a workload's containers, and runs `kubectl set image`. */
export function ReleaseDialog({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('actions');
  const [key] = useState(releasedKey.getState);
  const [containers] = useState(
    (): readonly Container[] => store().world.object(key)?.object['spec'].template.spec.containers ?? [],
  );
  const [images, setImages] = useState(() => containers.map(({ image }, i) => (i > 0 ? image : nextVersionOf(image))));
  // The browser's Forward button can open the dialog after its workload is gone.
  useEffect(() => void (containers.length === 0 && onClose()), [containers, onClose]);
  if (containers.length === 0) return null;
  const wanted = containers.map(({ name }, index) => ({ name, image: images[index]!.trim() }));
  const changed = wanted.filter(({ image }, index) => image !== containers[index]!.image);
  const isValid = wanted.every(({ image }) => IMAGE.test(image));
  const line = isValid && changed.length > 0 ? setImageCommand(key, changed) : undefined;
  const { namespace, name: workload } = splitObjectKey(key);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (line === undefined) return;
    onClose();
    kubectl(line);
  };
  return (
    <Dialog
      open
      onClose={onClose}
      title={t('release.title', { name: store().world.filter.labelOf(namespace, workload) })}
      text={t('release.text')}
    >
      <form className="release" onSubmit={submit}>
        {containers.map(({ name, image }, index) => (
          <Field
            key={name}
            label={t('release.image', { name, image })}
            value={images[index]!}
            problem={IMAGE.test(wanted[index]!.image) ? undefined : t('release.invalid')}
            onChange={(value) => setImages(images.with(index, value))}
            mono
          />
        ))}
        <p className="release__line">{line === undefined ? isValid && t('release.same') : <code>{line}</code>}</p>
        <div className="dialog__buttons">
          <Button onClick={onClose}>{t('release.cancel')}</Button>
          <Button type="submit" look="primary" disabled={line === undefined}>
            {t('release.run')}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
