import { useEffect, useState } from 'react';
import { useTexts } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { Button, useKeyBindings } from '../../../../app/ui/index.ts';
import type { SlideQuestion } from '../../../../protocol/teaching/slide-audience.ts';
import { ballotPage, questionAddress } from './question-link.ts';
import { LinkProblem } from '../../../share/page/LinkProblem.tsx';
import { beginPoll, shownPolls } from './poll.ts';
import { QrCode } from '../../../share/page/QrCode.tsx';
import { PhoneWarning } from '../../../share/page/PhoneWarning.tsx';
import { useHost } from '../../../share/page/host.ts';
import { roomAddress } from '../../../../app/ui/page-address.ts';
import { useShareLink } from '../../../../app/export/share-address.ts';
import { totalOf, usePoll } from '../../../slides/page/votes.ts';
import { classroomState } from '../state.ts';
import './class-code.css';

/** The session's link. If the session contains Secrets, the presenter has to confirm before the code appears. */
function SessionCode() {
  const [{ t }, { t: tPoll }] = [useTexts('share'), useTexts('poll')];
  const [atUs] = useState(() => store().playback.getState().playheadUs);
  const [secrets, setSecrets] = useState(false);
  const link = useShareLink(atUs, { secrets, fromStart: true, isLive: true });
  if (link.status !== 'ready') return <LinkProblem link={link} onShareSecrets={() => setSecrets(true)} />;
  return <QrCode text={roomAddress() + new URL(link.address).hash} label={t('code')} tooLong={tPoll('noQuestion')} />;
}

/** A link to the question and its choices only. */
function QuestionCode({ question, hasNotes }: { readonly question: SlideQuestion; readonly hasNotes?: boolean }) {
  const { t } = useTexts('poll');
  // Undefined while checking whether the server counts votes.
  const [poll, setPoll] = useState<{ readonly id: string | undefined } | undefined>();
  useEffect(() => {
    void beginPoll(question).then((id) => setPoll({ id }));
  }, [question]);
  if (!poll || hasNotes === undefined) return null;
  const page = ballotPage(roomAddress(), hasNotes);
  const link = questionAddress(page, { text: question.name, choices: question.choices }, poll.id);
  return (
    <a href={link} target="_blank" rel="noreferrer" title={t('open')}>
      <QrCode text={link} label={t('code')} tooLong={t('tooLong')} />
    </a>
  );
}

/**
 * A QR code large enough for a whole class to scan. It links to the open question, which stays visible beside it.
 * Without one, it shares the session and the displayed time as of when the code was opened.
 */
export function ClassCode({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('poll');
  const { t: tShare } = useTexts('share');
  const [question] = useState(() => shownPolls(store()).asked);
  const hasNotes = useHost()?.hasWholeSite;
  useKeyBindings('overlay', { Escape: onClose });
  return (
    <section
      className={`card card--floating class-code ${question ? 'class-code--question' : ''}`}
      aria-label={tShare('code')}
    >
      {question ? <QuestionCode question={question} hasNotes={hasNotes} /> : <SessionCode />}
      <div className="class-code__words">
        {question ? <Answers question={question} /> : <p>{t('classHint')}</p>}
        <PhoneWarning opensThisPage={!question || hasNotes === false} />
        <Button onClick={onClose}>{tShare('close')}</Button>
      </div>
    </section>
  );
}

/** Shows how to answer and the number of answers so far. */
function Answers({ question }: { readonly question: SlideQuestion }) {
  const { t } = useTexts('poll');
  const counts = usePoll(question)?.counts;
  if (!counts) return <p>{t('hint')}</p>;
  return (
    <>
      <p>{t('scan')}</p>
      <p className="class-code__count" role="status">
        {t('answers', { count: totalOf(counts) })}
      </p>
    </>
  );
}

/** In a class, `Classroom` shows the join code instead. */
export const ClassCodeDialog = ({ onClose }: { readonly onClose: () => void }) =>
  classroomState.getState().hasClass ? null : <ClassCode onClose={onClose} />;
