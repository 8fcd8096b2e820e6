import { useRef, useState, type FormEvent, type KeyboardEvent } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { shortImage } from '../../../read-cluster/pod-status.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, voidsStorm } from '../../state/index.ts';
import { kubectl } from '../../kit/gestures/actions.ts';
import { IMAGE_PATTERN, setImageCommand } from './commands.ts';
import type { ListedWorkload } from './workloads.ts';

/** An image reference without its registry and path. */
export function imageText(reference: string): string {
  const { name, tag } = shortImage(reference);
  return name + tag;
}

/** A workload's image. Clicking it turns it into a text field, and Enter runs `kubectl set image`. */
export function ImageField({ workload }: { readonly workload: ListedWorkload }) {
  const { t } = useTexts('mechanism');
  const { name, container } = workload;
  const [draft, setDraft] = useState<string>();
  const button = useRef<HTMLButtonElement>(null);
  const isLocked = useStore(store().playback, voidsStorm('image')) && name === 'shop';
  const close = (): void => {
    flushSync(() => setDraft(undefined));
    button.current?.focus();
  };
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    if (!event.currentTarget.reportValidity()) return;
    if (draft !== undefined && draft !== container.image)
      kubectl(setImageCommand(workload.key, [{ name: container.name, image: draft }]));
    close();
  };
  const cancelOnEscape = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    close();
  };
  if (isLocked) return <span className="workload__image">{imageText(container.image)}</span>;
  if (draft === undefined)
    return (
      <button
        ref={button}
        type="button"
        className="workload__image workload__image--editable"
        title={t('changeImage', { name })}
        aria-label={`${t('changeImage', { name })}: ${imageText(container.image)}`}
        onClick={() => setDraft(container.image)}
      >
        {imageText(container.image)}
      </button>
    );
  return (
    <form className="workload__form" onSubmit={submit}>
      <input
        className="mono"
        aria-label={t('imageOf', { name })}
        title={t('imageHint')}
        value={draft}
        pattern={IMAGE_PATTERN}
        required
        autoFocus
        spellCheck={false}
        autoCapitalize="off"
        onChange={({ target }) => setDraft(target.value.trim())}
        onKeyDown={cancelOnEscape}
        onBlur={() => setDraft(undefined)}
      />
      {/* The field closes when it loses the focus, so the button doesn't take it. */}
      <button
        type="submit"
        className="button button--primary"
        tabIndex={-1}
        onMouseDown={(event) => event.preventDefault()}
      >
        {t('setImage')}
      </button>
    </form>
  );
}
