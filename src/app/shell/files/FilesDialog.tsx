import { type ChangeEvent, useRef, useState } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { navigate, store } from '../../state/index.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { Button } from '../../ui/index.ts';
import { copyToHome } from './drop-target.ts';
import { LIMITS, type Report, useCopy } from './useCopy.ts';
import { Slot } from '../../feature-api/Slot.tsx';
import './files.css';

const close = (): void => navigate({ dialog: null });

function showTerminal(line?: string): void {
  close();
  store().offerLine(line, line !== undefined);
}

const applyLine = (path: string): string =>
  `kubectl apply -f ~/${/^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`}`;

const countOf = ({ created, overwritten, unchanged }: Report): number =>
  created.length + overwritten.length + unchanged.length;

/** Copies dropped or chosen files to the terminal's home directory, reports the result and offers to apply a file. */
export function FilesDialog() {
  const { t } = useTexts('homeFiles');
  const { copy, undo } = useCopy();
  const [opener] = useState(document.activeElement);
  const cancel = (): void => {
    close();
    setTimeout(() => opener instanceof HTMLElement && opener.focus());
  };
  const number = copy.phase === 'done' ? countOf(copy.report) : 0;
  return (
    <Dialog open onClose={cancel} title={t('title')} className="files">
      <p role="status" className="files__status">
        {copy.phase === 'reading' && t('reading', { done: copy.done })}
        {copy.phase === 'copying' && t('copying')}
        {copy.phase === 'done' && t(number === 0 ? 'nothing' : number === 1 ? 'copiedOne' : 'copied', { number })}{' '}
        {'message' in copy && copy.message}
      </p>
      {copy.phase === 'choosing' && <p>{t('intro')}</p>}
      {copy.phase === 'done' && <Groups report={copy.report} />}
      {copy.phase === 'done' && copy.report.manifests.length > 0 && <ApplyOne paths={copy.report.manifests} />}
      <p className="files__limits">{t('limits', LIMITS)}</p>
      <div className="dialog__buttons">
        {copy.phase === 'done' && number > 0 ? (
          <>
            <Button look="primary" autoFocus onClick={() => showTerminal()}>
              {t('openTerminal')}
            </Button>
            <Button onClick={() => void undo(copy.report)}>{t('undo')}</Button>
          </>
        ) : (
          copy.phase !== 'reading' && copy.phase !== 'copying' && <Choose />
        )}
        <Button onClick={cancel}>{t(copy.phase === 'reading' ? 'cancel' : 'close')}</Button>
      </div>
    </Dialog>
  );
}

function Choose() {
  const { t } = useTexts('homeFiles');
  const folder = useRef<HTMLInputElement>(null);
  const files = useRef<HTMLInputElement>(null);
  const onChange = ({ target }: ChangeEvent<HTMLInputElement>): void => copyToHome([...target.files!]);
  return (
    <>
      <Button look="primary" onClick={() => folder.current!.click()}>
        {t('chooseFolder')}
      </Button>
      <Button onClick={() => files.current!.click()}>{t('chooseFiles')}</Button>
      <input ref={folder} type="file" hidden onChange={onChange} {...{ webkitdirectory: '' }} />
      <input ref={files} type="file" hidden multiple onChange={onChange} />
    </>
  );
}

function Groups({ report }: { readonly report: Report }) {
  const { t } = useTexts('homeFiles');
  return (['overwritten', 'skipped', 'created', 'unchanged'] as const).map((group) => {
    const rows = report[group].map((row) => (typeof row === 'string' ? { path: row, reason: '' } : row));
    if (rows.length === 0) return null;
    const title = t(`groups.${group}`, { number: rows.length });
    return (
      <details key={group} open={group !== 'unchanged'} className="files__group">
        <summary>{title}</summary>
        <ul aria-label={title} tabIndex={0}>
          {rows.map(({ path, reason }) => (
            <li key={path}>
              <code>{path}</code>
              {reason && `: ${reason}`}
            </li>
          ))}
        </ul>
      </details>
    );
  });
}

/** Offers one file at a time, because the files of a course are often versions of the same object. */
function ApplyOne({ paths }: { readonly paths: readonly string[] }) {
  const { t } = useTexts('homeFiles');
  const [path, setPath] = useState(paths[0]!);
  return (
    <fieldset className="files__apply">
      <legend>{t('applyQuestion')}</legend>
      <select aria-label={t('manifest')} value={path} onChange={({ target }) => setPath(target.value)}>
        {paths.map((one) => (
          <option key={one} value={one}>
            {one}
          </option>
        ))}
      </select>
      <Button title={applyLine(path)} onClick={() => showTerminal(applyLine(path))}>
        {t('apply')}
      </Button>
      <Slot name="copiedFiles" />
    </fieldset>
  );
}
