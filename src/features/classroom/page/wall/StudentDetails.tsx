import { useMemo, useState, type ReactNode } from 'react';
import { Text } from '../../../../app/guide/document/Text.tsx';
import { hideValues } from '../../../../protocol/commands/projectable.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { canFilter, chooseNamespace } from '../../../../app/state/world/choose-namespace.ts';
import { store } from '../../../../app/state/index.ts';
import { Dialog } from '../../../../app/ui/Dialog.tsx';
import { Button, Icon, IconButton } from '../../../../app/ui/index.ts';
import { usePrivate } from '../use-server.ts';
import { useAreNamesHidden, useNames } from './names.tsx';
import type { Standing } from './standing.ts';
import { Progress, useSummary } from './StudentTile.tsx';
import { withoutNames } from './without-names.ts';

interface StudentDetailsProps {
  readonly student: Standing;
  /** Called once the stage shows the student's namespace. */
  readonly onShown: () => void;
  readonly onRemove: () => void;
  readonly onClose: () => void;
  /** Their commands. */
  readonly children: ReactNode;
}

export function StudentDetails({ student, onShown, onRemove, onClose, children }: StudentDetailsProps) {
  const { t } = useTexts('classroom');
  const name = useNames()(student);
  const canShow = !usePrivate() && canFilter(store());
  const { id, connected, actions } = student;
  return (
    <section className="card class-view__panel student-details" aria-label={name}>
      <header>
        <h3>
          <bdi>{name}</bdi>
        </h3>
        <p className="soft">
          <code title={t('namespace')}>{id}</code> · {t(connected ? 'roster.connected' : 'roster.away')} ·{' '}
          {t('roster.actions', { count: actions })}
        </p>
        {canShow && (
          <Button title={t('details.showHint')} onClick={() => (chooseNamespace(store(), id), onShown())}>
            {t('details.show')}
          </Button>
        )}
        <Remove student={student} onRemove={onRemove} />
        <IconButton label={t('details.close')} onClick={onClose}>
          <Icon name="close" />
        </IconButton>
      </header>
      <Reasons student={student} />
      {children}
    </section>
  );
}

function Reasons({ student }: Pick<StudentDetailsProps, 'student'>) {
  const { t } = useTexts('classroom');
  const isHidden = useAreNamesHidden();
  const summary = useSummary(student);
  const { name, state, work, progress } = student;
  const reasons = useMemo(() => work?.troubles.map(({ explain }) => explain()) ?? [], [work]);
  const shown = (text: string): string => hideValues(isHidden ? withoutNames(text, name) : text);
  return (
    <div className="student-details__reasons" role="group" aria-label={t('details.status')} tabIndex={0}>
      {reasons.map(({ title, text, detail }, index) => (
        <p key={index}>
          <b className="class__problem">{shown(title)}</b> <Text text={shown(text)} />
          {detail && <samp>{shown(detail)}</samp>}
        </p>
      ))}
      {state && reasons.length === 0 && summary !== progress?.title && <p>{summary}</p>}
      <p className="soft">
        {progress ? (
          <>
            <bdi>{progress.title}</bdi> · <Progress {...progress} />
          </>
        ) : (
          t('roster.noLesson')
        )}
      </p>
    </div>
  );
}

function Remove({ student, onRemove }: Pick<StudentDetailsProps, 'student' | 'onRemove'>) {
  const { t } = useTexts('classroom');
  const name = useNames()(student);
  const text = t('remove.text', { id: student.id });
  const [isAsking, setAsking] = useState(false);
  const cancel = (): void => setAsking(false);
  return (
    <>
      <Button look="danger" aria-description={name} onClick={() => setAsking(true)}>
        {t('remove.button')}
      </Button>
      <Dialog open={isAsking} onClose={cancel} title={t('remove.title')} text={text}>
        <p className="class-view__removed">{name}</p>
        <div className="dialog__buttons">
          <Button onClick={cancel}>{t('remove.cancel')}</Button>
          <Button look="danger" onClick={() => (onRemove(), cancel())}>
            {t('remove.button')}
          </Button>
        </div>
      </Dialog>
    </>
  );
}
