import { useEffect, useEffectEvent, useRef, useState, type ComponentProps, type SyntheticEvent } from 'react';
import { MAX_STUDENT_NAME, type ClassView, type JoinProblem } from '../../../protocol/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { replaceAddress } from '../../../app/shell/history/address.ts';
import { store } from '../../../app/state/index.ts';
import { askServer } from './server-request.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Button } from '../../../app/ui/index.ts';

/** How often a waiting page asks whether the teacher has decided. */
const ASK_EVERY_MS = 1_500;

interface JoinFailure {
  readonly reason: JoinProblem | 'unreachable';
  /** While `waiting`: the number that the teacher sees with this request. */
  readonly number?: number;
}

interface JoinRequest {
  readonly code: string;
  readonly name: string;
  /** Asks the teacher to let this device continue as the student with this name. */
  readonly ticket?: string;
}

/** Joins the class and reconnects as the student. Resolves to the problem if that fails. */
async function join(request: JoinRequest): Promise<JoinFailure | undefined> {
  const { ok, body } = await askServer('POST', 'class/join', request);
  if (!ok) return { reason: 'unreachable', ...body };
  const url = new URL(location.href);
  url.searchParams.delete('join');
  replaceAddress(url);
  store().options.feed!.setState({ class: body as unknown as ClassView });
  if (store().session.isServed) await store().open('');
  return undefined;
}

interface JoinDialogProps {
  readonly isRemoved: boolean;
  /** Absent if the page has nothing else to show. */
  readonly onClose: (() => void) | undefined;
}

export function JoinDialog({ isRemoved, onClose }: JoinDialogProps) {
  const { t } = useTexts('classroom');
  const [code, setCode] = useState(() => new URLSearchParams(location.search).get('join') ?? '');
  const [name, setName] = useState('');
  const [problem, setProblem] = useState<JoinFailure['reason']>();
  const [returning, setReturning] = useState<JoinRequest>();
  const [isBusy, setBusy] = useState(false);
  const [codeField, nameField] = [useRef<HTMLInputElement>(null), useRef<HTMLInputElement>(null)];
  const submit = async (event: SyntheticEvent): Promise<void> => {
    event.preventDefault();
    if (isBusy) return;
    setBusy(true);
    const found = (await join({ code, name }))?.reason;
    setBusy(false);
    setProblem(found);
    (found === 'wrong-code' ? codeField : nameField).current?.focus();
  };
  const askToReturn = (): void =>
    setReturning({ code, name, ticket: crypto.getRandomValues(new Uint32Array(4)).join('-') });
  if (returning) return <Waiting request={returning} onEnd={(found) => (setReturning(undefined), setProblem(found))} />;
  return (
    <Dialog
      open
      className={onClose ? '' : 'class-only'}
      onClose={() => onClose?.()}
      title={t('join.title')}
      text={t(isRemoved ? 'join.removed' : 'join.text')}
    >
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
        {problem && problem !== 'waiting' && (
          <p className="class__problem" role="alert">
            {t(`join.problems.${problem}`, { max: MAX_STUDENT_NAME })}
          </p>
        )}
        <div className="dialog__buttons">
          <Button type="submit" look="primary" aria-disabled={isBusy}>
            {t(isBusy ? 'join.joining' : 'join.submit')}
          </Button>
          {problem === 'name-taken' && <Button onClick={askToReturn}>{t('returns.ask')}</Button>}
          {onClose && <Button onClick={onClose}>{t('join.later')}</Button>}
        </div>
        <small className="soft">{t('join.teacher')}</small>
      </form>
    </Dialog>
  );
}

interface WaitingProps {
  readonly request: JoinRequest;
  readonly onEnd: (problem?: JoinFailure['reason']) => void;
}

/** Repeats the request until the teacher decides, so that it outlasts a sleeping phone and a restart of the server. */
function Waiting({ request, onEnd }: WaitingProps) {
  const { t } = useTexts('classroom');
  const [status, setStatus] = useState<JoinFailure>();
  const end = useEffectEvent(onEnd);
  useEffect(() => {
    let isWanted = true;
    const ask = async (): Promise<void> => {
      const found = isWanted ? await join(request) : undefined;
      if (!found || !isWanted) return;
      if (found.reason !== 'waiting' && found.reason !== 'unreachable') return end(found.reason);
      setStatus(found);
      setTimeout(() => void ask(), ASK_EVERY_MS);
    };
    void ask();
    return () => void (isWanted = false);
  }, [request]);
  return (
    <Dialog
      open
      className="class-only"
      onClose={() => undefined}
      title={t('returns.title')}
      text={t('returns.show', { name: request.name })}
    >
      <div className="class-join join-code">
        <p role="status" className={status?.number ? 'join-code__code' : 'class__problem'}>
          {status && (status.number ?? t('join.problems.unreachable'))}
        </p>
        <Button onClick={() => onEnd()}>{t('remove.cancel')}</Button>
      </div>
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
