import { type FormEvent, useState } from 'react';
import type { Behavior, BehaviorCall } from '../../../protocol/behaviors/behavior.ts';
import { MAX_CALLS } from '../../../protocol/behaviors/stand-in.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, wordsOf } from '../../state/index.ts';
import { Button, Icon, IconButton } from '../../ui/index.ts';
import { type Draft, draftOf, type Field, FIELDS, readDraft } from './behavior-draft.ts';

interface BehaviorFormProps {
  /** What applies to the container now, with the `workload` and `image` that a change is saved for. */
  readonly current: Behavior;
  /** Whether a simulated server runs, which has its own port and response. */
  readonly hasProgram: boolean;
}

/** Edits what a workload's container costs and calls. */
export function BehaviorForm({ current, hasProgram }: BehaviorFormProps) {
  const { t } = useTexts('behavior');
  const [draft, setDraft] = useState(draftOf(current));
  const [invalid, setInvalid] = useState('');
  const change = (fields: Partial<Draft>): void => setDraft({ ...draft, ...fields });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const calls = draft.calls.filter(({ address }) => address.trim() !== '');
    const read = readDraft({ ...draft, calls }, { workload: current.workload, image: current.image });
    change({ calls });
    setInvalid(read.ok ? '' : read.refusal.field);
    if (!read.ok) return;
    const command = { type: 'behavior', behaviors: [read.value] } as const;
    void store().actAndNotify(command, wordsOf(command));
  };
  const [, wrong, index] = /^(\w+)(?:\[(\d+))?/.exec(invalid) ?? [];
  return (
    <form className="behavior__form" onSubmit={submit}>
      <Calls
        calls={draft.calls}
        invalid={wrong === 'calls' ? Number(index) : -1}
        onChange={(calls) => change({ calls })}
      />
      {FIELDS.filter((field) => !hasProgram || (field !== 'port' && field !== 'response')).map((field) => (
        <label key={field}>
          {t(`field.${field}`)}
          <input
            {...AS_TYPED}
            value={draft[field]}
            aria-invalid={wrong === field}
            onChange={({ target }) => change({ [field]: target.value })}
          />
        </label>
      ))}
      <div className="behavior__submit" data-changed={JSON.stringify(draft) !== JSON.stringify(draftOf(current))}>
        {wrong && (
          <p role="alert">
            {wrong === 'calls' ? t('call', { number: Number(index) + 1 }) : t(`field.${wrong as Field}`)}:{' '}
            {t(`invalid.${wrong as Field}`)}
          </p>
        )}
        <Button type="submit" look="primary">
          {t('save')}
        </Button>
      </div>
    </form>
  );
}

const AS_TYPED = { autoCapitalize: 'off', autoComplete: 'off', spellCheck: false } as const;

interface CallsProps {
  readonly calls: readonly BehaviorCall[];
  /** The index of the call with an invalid address, or -1. */
  readonly invalid: number;
  readonly onChange: (calls: readonly BehaviorCall[]) => void;
}

/** A guess that the user confirms or edits is no longer one. */
function Calls({ calls, invalid, onChange }: CallsProps) {
  const { t } = useTexts('behavior');
  return (
    <fieldset>
      <legend>{t('calls')}</legend>
      {calls.map(({ guessedFrom, ...call }, index) => (
        <div key={index} className="behavior__call">
          <input
            className="mono"
            {...AS_TYPED}
            aria-label={t('call', { number: index + 1 })}
            aria-invalid={index === invalid}
            autoFocus={call.address === ''}
            placeholder="http://api:8080"
            value={call.address}
            onChange={({ target }) => onChange(calls.with(index, { ...call, address: target.value }))}
          />
          <IconButton label={t('remove', { number: index + 1 })} onClick={() => onChange(calls.toSpliced(index, 1))}>
            <Icon name="close" />
          </IconButton>
          {guessedFrom !== undefined && (
            <>
              <span className="soft">{t('guess', { source: guessedFrom })}</span>
              <Button onClick={() => onChange(calls.with(index, call))}>{t('confirm')}</Button>
            </>
          )}
        </div>
      ))}
      {calls.some(({ guessedFrom }) => guessedFrom !== undefined) && <p className="soft">{t('confirmHint')}</p>}
      {calls.length < MAX_CALLS && <Button onClick={() => onChange([...calls, { address: '' }])}>{t('add')}</Button>}
    </fieldset>
  );
}
