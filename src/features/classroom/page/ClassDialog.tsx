import { useState, type ReactNode } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { navigate } from '../../../app/state/index.ts';
import { returnToClass } from './return-to-class.ts';
import { askServer } from './server-request.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Button } from '../../../app/ui/index.ts';
import { JoinCode, SmallJoinCode, type TeacherView } from './JoinCode.tsx';
import { Returns } from './Returns.tsx';
import { Headline, Roster } from './Roster.tsx';
import { useDeckView } from './use-server.ts';
import { Activity } from './wall/Activity.tsx';
import { HideNames, useWallOrder } from './wall/names.tsx';
import { standingOf } from './wall/standing.ts';
import { StudentDetails } from './wall/StudentDetails.tsx';
import { useClassWork } from './wall/use-class-work.ts';
import './wall/class-view.css';

interface ClassDialogProps {
  readonly view: TeacherView;
  readonly onClose: () => void;
  /** More buttons for the footer. */
  readonly actions?: ReactNode;
}

/** The teacher's Class view: how to join, and how each student is doing. */
export function ClassDialog({ view, onClose, actions }: ClassDialogProps) {
  const { t } = useTexts('classroom');
  const work = useClassWork();
  const students = useWallOrder(view.students).map((student) => standingOf(student, work, view.actions));
  const isEmpty = students.length === 0;
  const [hasFailed, setFailed] = useState(false);
  // 'qr', 'activity' or a student's ID. The QR code stays after the first student joins, because others are scanning it.
  const [panel, setPanel] = useState(isEmpty ? 'qr' : undefined);
  const toggle = (next: string): void => setPanel(next === panel ? undefined : next);
  const selected = students.find(({ id }) => id === panel);
  const send = (method: string, path: string, body?: object): void =>
    void askServer(method, path, body).then(({ ok }) => setFailed(!ok));
  return (
    <Dialog open onClose={onClose} title={t('view.title')} className="class-view" closeLabel={t('close')}>
      <div className="class-view__summary">
        <Headline students={students} work={work} />
      </div>
      <SmallJoinCode code={view.code} />
      <div className="class-view__body">
        {(isEmpty || panel === 'qr') && (
          <div className="class-view__join">
            <JoinCode code={view.code} />
          </div>
        )}
        {!isEmpty && <Roster students={students} selected={selected?.id} onSelect={toggle} />}
      </div>
      {selected && (
        <StudentDetails
          key={selected.id}
          student={selected}
          onShown={onClose}
          onRemove={() => send('DELETE', `class/students/${selected.id}`)}
          onClose={() => setPanel(undefined)}
        >
          <Activity view={view} only={selected.id} />
        </StudentDetails>
      )}
      {panel === 'activity' && (
        <div className="card class-view__panel">
          <Activity view={view} />
        </div>
      )}
      <div className="class-view__footer">
        <Returns view={view} />
        {work === 'private' && (
          <Button onClick={() => (returnToClass(), navigate({ dialog: 'class' }))}>{t('bar.shared')}</Button>
        )}
        {actions}
        <HideNames />
        <Button aria-pressed={panel === 'activity'} onClick={() => toggle('activity')}>
          {t('activity.title')}
        </Button>
        {!isEmpty && (
          <Button aria-pressed={panel === 'qr'} onClick={() => toggle('qr')}>
            {t('view.showQr')}
          </Button>
        )}
        <ServerControls send={send} hasFailed={hasFailed} />
      </div>
    </Dialog>
  );
}

interface ServerControlsProps {
  readonly send: (method: string, path: string, body: object) => void;
  readonly hasFailed: boolean;
}

function ServerControls({ send, hasFailed }: ServerControlsProps) {
  const { t } = useTexts('classroom');
  const deck = useDeckView();
  return (
    <>
      <Button title={t('view.newCodeHint')} onClick={() => send('POST', 'class/code', {})}>
        {t('view.newCode')}
      </Button>
      {deck && deck.at >= 0 && (
        <p className="class-view__slide">
          {t('view.slide', { at: deck.at + 1, count: deck.count })}
          <Button onClick={() => send('PUT', 'deck', { at: -1 })}>{t('view.stopSlide')}</Button>
        </p>
      )}
      {hasFailed && (
        <p className="class__problem" role="alert">
          {t('view.failed')}
        </p>
      )}
    </>
  );
}
