import { useContext, useEffect, useRef, useState } from 'react';
import type { EditorCommand } from '../../../protocol/commands/commands.ts';
import { Excess, type OutputRecord } from '../../../protocol/index.ts';
import { translate, useTexts } from '../../i18n/index.ts';
import { store } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';
import { foldRanges } from '../editor/folds.ts';
import { YamlEditor } from '../editor/YamlEditor.tsx';
import { generatedRanges } from './folds.ts';
import { editId, keepEdit, unsavedEdit } from './unsaved-edits.ts';
import { useViKeys } from './useViKeys.ts';
import { ViByDefault } from './vi-by-default.ts';
import type { ViCommand } from './vi.ts';
import './edit-dialog.css';

interface Message {
  readonly role: 'status' | 'alert';
  readonly text: string;
}

/** Resolves to the reason if the command failed. */
async function send(command: EditorCommand): Promise<string | undefined> {
  try {
    const { exitCode, stderr } = await store().act(command);
    return exitCode === 0 ? undefined : stderr;
  } catch (error) {
    return error instanceof Excess ? translate('notices')(`excess.${error.reason}`) : (error as Error).message;
  }
}

/** The editor's text, which survives a reload until `forget` is called. */
function useText(record: OutputRecord) {
  const [initial] = useState(() => unsavedEdit(editId(record)) ?? record.text);
  const current = useRef(initial);
  const id = useRef(editId(record));
  // Each `:w` gives the editor a new record.
  useEffect(() => {
    if (id.current === editId(record)) return;
    keepEdit(id.current, undefined);
    id.current = editId(record);
    if (![current.current, `${current.current}\n`].includes(record.text)) keepEdit(id.current, current.current);
  }, [record]);
  const change = (text: string): void => keepEdit(id.current, (current.current = text));
  return { initial, current, change, forget: () => keepEdit(id.current, undefined) };
}

/** The text being edited, and the commands that save or discard it. */
function useEdit(record: OutputRecord) {
  const { terminal, edit, text, file } = record;
  const { t } = useTexts('textEditor');
  const { initial, current, change, forget } = useText(record);
  /** Resolves to the saved text. `:q` waits for it, because it may be typed before `:w` has finished. */
  const saved = useRef(Promise.resolve(text));
  const [message, setMessage] = useState<Message | undefined>(
    initial === text ? undefined : { role: 'status', text: t('restored') },
  );
  const warn = (warning: string): void => setMessage({ role: 'alert', text: warning });
  const editor = { type: 'editor', terminal, edit: edit! } as const;
  const save = async (keepOpen: EditorCommand['keepOpen']): Promise<string> => {
    const [before, next] = [saved.current, current.current];
    // Like vi, end a file's last line.
    const whole = file === undefined || next === '' || next.endsWith('\n') ? next : `${next}\n`;
    const reason = await send({ ...editor, text: whole, keepOpen });
    if (reason !== undefined) return (warn(t('failed', { reason })), before);
    if (keepOpen !== 'always') forget();
    setMessage({ role: 'status', text: file === undefined ? t('writtenForKubectl') : t('written', { file }) });
    return next;
  };
  const run = async (command: ViCommand): Promise<void> => {
    if (command === 'unsupported') return warn(t('noArguments'));
    if (command === 'unknown-option') return warn(t('options'));
    if (command === 'invalid-pattern') return warn(t('invalidPattern'));
    const isClean = (command === 'quit' || command === 'exit') && (await saved.current) === current.current;
    if (command === 'discard' || isClean) await send({ ...editor, text: null }).then((reason) => reason ?? forget());
    else if (command === 'quit') warn(t('unsaved'));
    else saved.current = save(command === 'write' ? 'always' : 'on-error');
  };
  const onChange = (next: string): void => {
    // The editor also reports the text that it opens with.
    if (next === current.current) return;
    change(next);
    setMessage(undefined);
  };
  return { initial, message, onChange, run };
}

/** The editor of `kubectl edit` and `vi`. It covers only its terminal, and only `:q!` and a button discard text. */
export function EditDialog({ record }: { readonly record: OutputRecord }) {
  const { t } = useTexts('textEditor');
  const { initial, message, onChange, run } = useEdit(record);
  const isViByDefault = useContext(ViByDefault);
  const vi = useViKeys(record.isVi ?? isViByDefault, (command) => void run(command));
  const save = (): void => void run('write-quit');
  const { file } = record;
  const title = file === undefined ? t('title') : t('titleWithFile', { file });
  const [extensions] = useState(() => [
    vi.extensions,
    file === undefined ? foldRanges(generatedRanges, (count) => t('folded', { count })) : [],
  ]);
  return (
    <div className="edit-dialog" role="dialog" aria-label={title}>
      <div className="edit-dialog__editor">
        <YamlEditor
          label={t('label')}
          text={initial}
          onChange={onChange}
          onSubmit={save}
          extensions={extensions}
          yamlParts={file === undefined || /\.(ya?ml|json)$/i.test(file) ? undefined : null}
          autoFocus
        />
      </div>
      <p className="edit-dialog__status">
        <strong className="tag" role="status" data-mode={vi.mode}>
          {vi.mode && t(`modes.${vi.mode}`)}
        </strong>
        {message ? (
          <span key={message.text} role={message.role}>
            {message.text}
          </span>
        ) : (
          <span>{t(`help.${vi.mode ?? 'off'}`)}</span>
        )}
      </p>
      <div className="edit-dialog__buttons">
        <Button look="primary" onClick={save}>
          {t('save')}
        </Button>
        <Button onClick={() => void run('discard')}>{t('discard')}</Button>
        <code className="edit-dialog__file">{file}</code>
        <label className="edit-dialog__switch">
          <input
            type="checkbox"
            role="switch"
            checked={vi.mode !== undefined}
            onChange={({ target }) => vi.choose(target.checked)}
          />
          {t('viKeys')}
        </label>
      </div>
    </div>
  );
}
