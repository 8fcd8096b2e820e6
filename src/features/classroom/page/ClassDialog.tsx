import { useState } from 'react';
import { formatVirtual, useTexts } from '../../../app/i18n/index.ts';
import { askServer } from './server-request.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Button, Icon, IconButton } from '../../../app/ui/index.ts';
import { JoinCode, type TeacherView } from './JoinCode.tsx';
import { Roster } from './Roster.tsx';
import { useDeckView } from './use-server.ts';

/** The teacher's Class view: how to join, who has joined, and what they did. */
export function ClassDialog({ view, onClose }: { readonly view: TeacherView; readonly onClose: () => void }) {
  const { t } = useTexts('classroom');
  const deck = useDeckView();
  const [hasFailed, setFailed] = useState(false);
  const [selected, setSelected] = useState<string>();
  const send = (method: string, path: string, body?: object): void =>
    void askServer(method, path, body).then(({ ok }) => setFailed(!ok));
  return (
    <Dialog open onClose={onClose} title={t('view.title')} className="class-view">
      <IconButton label={t('close')} className="class-view__close" onClick={onClose}>
        <Icon name="close" />
      </IconButton>
      <div className="class-view__join">
        <JoinCode code={view.code} />
        <Button title={t('view.newCodeHint')} onClick={() => send('POST', 'class/code', {})}>
          {t('view.newCode')}
        </Button>
      </div>
      <div className="class-view__students">
        {hasFailed && (
          <p className="class__problem" role="alert">
            {t('view.failed')}
          </p>
        )}
        {deck && deck.at >= 0 && (
          <p className="class-view__line">
            {t('view.slide', { at: deck.at + 1, count: deck.count })}
            <Button onClick={() => send('PUT', 'deck', { at: -1 })}>{t('view.stopSlide')}</Button>
          </p>
        )}
        <Roster
          students={view.students}
          selected={selected}
          onSelect={setSelected}
          onRemove={(id) => send('DELETE', `class/students/${id}`)}
        />
        <Activity view={view} selected={selected} onShowAll={() => setSelected(undefined)} />
      </div>
    </Dialog>
  );
}

interface ActivityProps {
  readonly view: TeacherView;
  /** The ID of the only student whose actions are listed. */
  readonly selected: string | undefined;
  readonly onShowAll: () => void;
}

function Activity({ view: { students, actions }, selected, onShowAll }: ActivityProps) {
  const { t } = useTexts('classroom');
  const names = new Map(students.map(({ id, name }) => [id, name]));
  const shown = actions.filter(({ student }) => selected === undefined || student === selected).toReversed();
  return (
    <>
      <div className="class-view__line">
        <h3>{t('activity.title')}</h3>
        {selected !== undefined && <Button onClick={onShowAll}>{t('activity.all')}</Button>}
      </div>
      {shown.length === 0 ? (
        <p className="class-view__empty">{t('activity.empty')}</p>
      ) : (
        <ol className="class-view__activity" aria-label={t('activity.title')} tabIndex={0}>
          {shown.map(({ seq, student, atUs, via, text, refused }) => (
            <li key={seq}>
              <time>{formatVirtual(atUs).slice(0, -4)}</time>
              <bdi>{names.get(student) ?? student}</bdi>
              <span>
                {refused && <b className="class-view__refused">{t('activity.refused')} </b>}
                <code>{text}</code> {via === 'api' && t('activity.api')}
              </span>
            </li>
          ))}
        </ol>
      )}
    </>
  );
}
