import { useState } from 'react';
import type { LessonProgress, RosterEntry } from '../../../protocol/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Button, Glyph } from '../../../app/ui/index.ts';

interface RosterProps {
  readonly students: readonly RosterEntry[];
  readonly selected: string | undefined;
  readonly onSelect: (id: string | undefined) => void;
  readonly onRemove: (id: string) => void;
}

export function Roster({ students, selected, onSelect, onRemove }: RosterProps) {
  const { t } = useTexts('classroom');
  const [removing, setRemoving] = useState<RosterEntry>();
  const cancel = (): void => setRemoving(undefined);
  const online = students.filter(({ connected }) => connected).length;
  return (
    <>
      <h3>{t('roster.title', { online, count: students.length })}</h3>
      {students.length === 0 ? (
        <p className="class-view__empty">{t('roster.empty')}</p>
      ) : (
        <ul className="class-view__roster" aria-label={t('roster.label')}>
          {students.map((student) => (
            <li key={student.id}>
              <Person {...student} />
              <Progress progress={student.progress} />
              <Button
                title={t('roster.actionsHint')}
                aria-pressed={selected === student.id}
                onClick={() => onSelect(selected === student.id ? undefined : student.id)}
              >
                {t('roster.actions', { count: student.actions })}
              </Button>
              <Button look="danger" aria-description={student.name} onClick={() => setRemoving(student)}>
                {t('remove.button')}
              </Button>
            </li>
          ))}
        </ul>
      )}
      {removing && (
        <Dialog open onClose={cancel} title={t('remove.title')} text={t('remove.text', { id: removing.id })}>
          <p className="class-view__removed">{removing.name}</p>
          <div className="dialog__buttons">
            <Button onClick={cancel}>{t('remove.cancel')}</Button>
            <Button look="danger" onClick={() => (onRemove(removing.id), cancel())}>
              {t('remove.button')}
            </Button>
          </div>
        </Dialog>
      )}
    </>
  );
}

function Person({ id, name, connected }: RosterEntry) {
  const { t } = useTexts('classroom');
  const tone = connected ? 'ok' : 'done';
  return (
    <p>
      <b>
        <bdi>{name}</bdi>
      </b>
      <small>
        <span className={`dot tone--${tone}`}>
          <Glyph tone={tone} />
          {t(connected ? 'roster.connected' : 'roster.away')}
        </span>{' '}
        <code title={t('namespace')}>{id}</code>
      </small>
    </p>
  );
}

function Progress({ progress }: { readonly progress: LessonProgress | undefined }) {
  const { t } = useTexts('classroom');
  const { title, step = 0, steps = 0, done } = progress ?? {};
  return (
    <p>
      <bdi>{title}</bdi>
      <small>{t(!progress ? 'roster.noLesson' : done ? 'roster.done' : 'roster.step', { step, steps })}</small>
    </p>
  );
}
