import { useRef, useState, type ComponentProps, type SyntheticEvent } from 'react';
import { MAX_STUDENT_NAME, type ClassView, type JoinProblem } from '../../../protocol/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { replaceAddress } from '../../../app/shell/history/address.ts';
import { store } from '../../../app/state/index.ts';
import { askServer } from './server-request.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Button } from '../../../app/ui/index.ts';

type JoinFailure = JoinProblem | 'unreachable';

/** Joins the class and reconnects as the student. Resolves to the problem if that fails. */
async function join(code: string, name: string): Promise<JoinFailure | undefined> {
  const { ok, body } = await askServer('POST', 'class/join', { code, name });
  if (!ok) return (body['reason'] as JoinProblem | undefined) ?? 'unreachable';
  const url = new URL(location.href);
  url.searchParams.delete('join');
  replaceAddress(url);
  store().options.feed!.setState({ class: body as unknown as ClassView });
  if (store().session.isServed) await store().open('');
  return undefined;
}

export function JoinDialog({ isRemoved, onClose }: { readonly isRemoved: boolean; readonly onClose: () => void }) {
  const { t } = useTexts('classroom');
  const [code, setCode] = useState(() => new URLSearchParams(location.search).get('join') ?? '');
  const [name, setName] = useState('');
  const [problem, setProblem] = useState<JoinFailure>();
  const [isBusy, setBusy] = useState(false);
  const [codeField, nameField] = [useRef<HTMLInputElement>(null), useRef<HTMLInputElement>(null)];
  const submit = async (event: SyntheticEvent): Promise<void> => {
    event.preventDefault();
    if (isBusy) return;
    setBusy(true);
    const found = await join(code, name);
    setBusy(false);
    setProblem(found);
    (found === 'wrong-code' ? codeField : nameField).current?.focus();
  };
  return (
    <Dialog open onClose={onClose} title={t('join.title')} text={t(isRemoved ? 'join.removed' : 'join.text')}>
      <form className="class-join" onSubmit={(event) => void submit(event)}>
        <Field
          ref={codeField}
          label={t('joinCode')}
          value={code}
          autoCapitalize="characters"
          autoComplete="off"
          aria-invalid={problem === 'wrong-code'}
          onChange={({ target }) => setCode(target.value)}
        />
        <Field
          ref={nameField}
          label={t('join.name')}
          value={name}
          maxLength={MAX_STUDENT_NAME}
          autoComplete="name"
          autoFocus={code !== ''}
          aria-invalid={problem === 'invalid-name' || problem === 'name-taken'}
          onChange={({ target }) => setName(target.value)}
        />
        {problem && (
          <p className="class__problem" role="alert">
            {t(`join.problems.${problem}`, { max: MAX_STUDENT_NAME })}
          </p>
        )}
        <div className="dialog__buttons">
          <Button type="submit" look="primary" aria-disabled={isBusy}>
            {t(isBusy ? 'join.joining' : 'join.submit')}
          </Button>
          <Button onClick={onClose}>{t('join.watch')}</Button>
        </div>
      </form>
    </Dialog>
  );
}

function Field({ label, ...input }: ComponentProps<'input'> & { readonly label: string }) {
  return (
    <label className="field">
      <span className="field__label">{label}</span>
      <input required spellCheck={false} {...input} />
    </label>
  );
}
