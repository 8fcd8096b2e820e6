import { Popover } from 'radix-ui';
import { useState, type SyntheticEvent } from 'react';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { kubectl } from '../../kit/gestures/actions.ts';
import { store, type World } from '../../state/index.ts';
import { Button, Select } from '../../ui/index.ts';
import { commandFor, failedOnTheWay, OUTSIDE, programFor, programs, type Program } from './send.ts';
import { suggestionsFor, type Suggestion } from './services.ts';
import './network.css';

/** The requests from outside are commands of a terminal that the page doesn't show, so they're in the log. */
const TERMINAL = 'network';
const CLIENT = 'pods/default/client';
const MAX_SUGGESTIONS = 6;
const MAX_PODS = 200;

interface Draft {
  readonly from: string;
  readonly program: Program;
  /** Undefined until the user enters one. */
  readonly address?: string | undefined;
  /** Set after the pod turned out not to have the program. */
  readonly isMissing?: boolean;
}

/** Sends the request and shows its command. Resolves to false if the program doesn't exist. */
async function send(line: string, isOutside: boolean): Promise<boolean> {
  const command = isOutside
    ? ({ type: 'terminal', terminal: TERMINAL, input: `${line}\n` } as const)
    : ({ type: 'kubectl', line } as const);
  const result = await store().actAndNotify(command, line);
  const { notices, dismiss } = store().notices.getState();
  const error = result && notices.find(({ failed }) => failed?.result === result);
  // The error would cover the picture, which says more about the same failure.
  if (error && failedOnTheWay(line, result)) {
    dismiss(error.id);
    store().tell({ tone: 'done', key: 'done', params: {}, code: line });
  }
  return !result?.stderr.includes('executable file not found');
}

/** A button that opens a form for sending a request to any address. `from` is the key of the pod that it offers first. */
export function SendForm({ world, from = OUTSIDE }: { readonly world: World; readonly from?: string }) {
  const { t } = useTexts('networkView');
  const [isOpen, setOpen] = useState(false);
  const [draft, setDraft] = useState<Draft>({ from, program: programFor(world, from) });
  const onSend = async (line: string, sent: Draft): Promise<void> => {
    setOpen(false);
    setDraft({ ...sent, isMissing: false });
    if (await send(line, sent.from === OUTSIDE)) return;
    setDraft({ ...sent, isMissing: true });
    setOpen(true);
  };
  return (
    <Popover.Root open={isOpen} onOpenChange={setOpen}>
      <Popover.Trigger asChild>
        <Button>{t('send.open')}</Button>
      </Popover.Trigger>
      <Popover.Portal container={document.querySelector('main')}>
        <Popover.Content
          className="card card--floating send-form"
          align="start"
          sideOffset={6}
          collisionPadding={8}
          aria-label={t('send.open')}
        >
          <Fields world={world} draft={draft} onChange={setDraft} onSend={(line, sent) => void onSend(line, sent)} />
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}

interface FieldsProps {
  readonly world: World;
  readonly draft: Draft;
  readonly onChange: (draft: Draft) => void;
  readonly onSend: (line: string, draft: Draft) => void;
}

function Fields({ world, draft, onChange, onSend }: FieldsProps) {
  const { t } = useTexts('networkView');
  const from = world.object(draft.from) ? draft.from : OUTSIDE;
  const suggestions = suggestionsFor(world, from === OUTSIDE ? undefined : splitObjectKey(from).namespace);
  const { program, address = suggestions[0]?.address ?? '', isMissing } = draft;
  const line = commandFor(world, from, program, address);
  const isListed = suggestions.some((one) => one.address === address);
  const matching = suggestions.filter((one) => isListed || `${one.address} ${one.label}`.includes(address.trim()));
  const pods = world.ownPods
    .keys('')
    .filter(world.filter.shows)
    .slice(0, MAX_PODS)
    .map((value) => ({ value, label: value.replace(/^pods\/(default\/)?/, '') }));
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    if (line) onSend(line, { from, program, address });
  };
  const startClient = (): void => {
    kubectl('kubectl run client --image=busybox:1.36 --command -- sleep infinity');
    onChange({ from: CLIENT, program: 'wget' });
  };
  return (
    <form onSubmit={submit}>
      <div className="send-form__row">
        <span>{t('send.from')}</span>
        <Select
          label={t('send.from')}
          value={from}
          options={[{ value: OUTSIDE, label: t('outside') }, ...pods]}
          onChange={(next) =>
            onChange({ from: next, program: programFor(world, next), address: isListed ? undefined : address })
          }
        />
        {from !== OUTSIDE && (
          <Select
            label={t('send.program')}
            value={program}
            options={programs.map((value) => ({ value, label: value }))}
            onChange={(next) => onChange({ ...draft, program: next as Program, isMissing: false })}
          />
        )}
      </div>
      {isMissing && <p role="alert">{t('send.noProgram', { program })}</p>}
      <div className="send-form__row">
        <input
          className="mono"
          aria-label={t('send.address')}
          placeholder={t('send.placeholder')}
          value={address}
          maxLength={200}
          autoCapitalize="none"
          spellCheck={false}
          onChange={({ target }) => onChange({ ...draft, address: target.value })}
        />
        <Button type="submit" disabled={!line}>
          {t('send.submit')}
        </Button>
      </div>
      {line ? <code>{line}</code> : <p className="soft">{t('send.invalid')}</p>}
      <Suggestions all={matching} onPick={(next) => onChange({ ...draft, address: next })} />
      {(from !== OUTSIDE || pods.length === 0) && !world.object(CLIENT) && (
        <Button onClick={startClient}>{t('send.startClient')}</Button>
      )}
    </form>
  );
}

function Suggestions({
  all,
  onPick,
}: {
  readonly all: readonly Suggestion[];
  readonly onPick: (address: string) => void;
}) {
  const { t } = useTexts('networkView');
  return (
    <ul aria-label={t('send.suggestions')}>
      {all.slice(0, MAX_SUGGESTIONS).map(({ address, label }) => (
        <li key={address}>
          <button type="button" onClick={() => onPick(address)}>
            <span className="mono">{address}</span> <span className="soft">{label}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}
