import { fullVersion, type HangReport } from '../../../protocol/index.ts';
import { hasLesson } from '../activities/activity.ts';
import { offerUpdate } from './update-offer.ts';
import type { Session, SessionNotice } from '../session/index.ts';
import type { Notice } from './notices.ts';
import type { Store } from '../store.ts';

type Tell = (notice: Omit<Notice, 'id'>) => void;

/** Converts a session event to a notice for the user. */
export function notifySessionEvent(notice: SessionNotice, store: Store): void {
  const { session } = store;
  const tell: Tell = (told) => store.tell(told);
  switch (notice.about) {
    case 'restored':
      return tell({ tone: 'info', key: 'restored', params: { us: notice.atUs } });
    case 'kept': {
      // Leaving the lesson leads back to that cluster.
      if (hasLesson(store.activity.current) && !session.keeper.hasFailed) return;
      const run = (): void => void session.startSaved(notice.id);
      const key = session.keeper.hasFailed ? 'session-held' : 'session-kept';
      return tell({ tone: 'info', key, params: {}, action: { label: 'goBack', run } });
    }
    case 'astray': {
      const { atUs: us, engine, divergence } = notice;
      const maker = engine ? ` (${engine.name} ${fullVersion(engine)})` : '';
      return tell({ tone: 'info', key: 'astray', params: { us, maker }, divergence, stays: true });
    }
    case 'earlier-rules':
      return offerUpdate(store);
    case 'unknown-fields':
      return tell({ tone: 'info', key: 'unknown-fields', params: { fields: notice.fields.join(', ') }, stays: true });
    case 'crashed':
      return tell({
        tone: 'error',
        key: `crashed.${notice.remedy}`,
        params: { message: notice.message },
        ...download(session),
      });
    case 'hung':
      return tell(hangNotice(notice, session));
    case 'download-slow':
      return tellSlowDownload(store);
    case 'download-failed':
      return tell({
        tone: 'error',
        key: notice.about,
        params: {},
        stays: true,
        action: { label: 'tryAgain', run: notice.retry },
      });
    case 'not-saved': {
      const { message, until } = notice;
      return tell({ tone: 'error', key: 'not-saved', params: { message }, unsaved: until, ...download(session) });
    }
    case 'unread':
      return tellUnread(notice, store);
    case 'not-started':
      return tell({ tone: 'error', key: 'not-started', params: { message: notice.message } });
    case 'disconnected':
      return tell({ tone: 'error', key: 'disconnected', params: {} });
    case 'connected':
    case 'read-only':
    case 'student-acted':
      return tell({ tone: 'info', key: notice.about, params: {} });
    default:
      void tellBroken(notice, session, tell);
  }
}

/** A page that has no cluster yet waits for the user, because a fresh one would look as if their work were gone. */
function tellUnread({ error, retry, isOpening }: SessionNotice & { about: 'unread' }, store: Store): void {
  const { playback } = store;
  const readAgain = (): void => (playback.setState({ loading: 'starting' }), void retry?.());
  if (isOpening) return playback.setState({ loading: 'unread', readAgain });
  const run = retry ?? (() => store.navigate({ dialog: 'sessions' }));
  store.tell({ tone: 'error', key: 'unread', params: { message: error.message }, action: { label: 'tryAgain', run } });
}

/** The download holds the clock, so the notice closes as soon as the clock moves. */
function tellSlowDownload({ notices, playback }: Store): void {
  const id = notices.getState().tell({ tone: 'info', key: 'download-slow', params: {} });
  const stop = playback.subscribe(({ nowUs }, before) => {
    if (nowUs === before.nowUs) return;
    stop();
    notices.getState().dismiss(id);
  });
}

function hangNotice({ removed, command, isGuess, original }: HangReport, session: Session): Omit<Notice, 'id'> {
  if (removed === 0) return { tone: 'info', key: 'hung.restarted', params: {} };
  // The worker doesn't have the slides and the other branches.
  const { bookmarks, futures } = session.file;
  const content = (): string => JSON.stringify({ ...original, bookmarks, futures });
  return {
    tone: 'error',
    key: command === '' ? 'hung.served' : isGuess ? 'hung.guessed' : 'hung.removed',
    params: {},
    ...(command === '' ? {} : { code: command }),
    ...(original ? { download: { name: 'kubeglass-original-session.json', content } } : {}),
  };
}

/** Offers the unreadable data as a download, because it may be the user's only copy. */
async function tellBroken(
  notice: Extract<SessionNotice, { refusal: unknown }>,
  session: Session,
  tell: Tell,
): Promise<void> {
  const { field, code, limit = '' } = notice.refusal;
  const aside = await session.saved.aside().catch(() => undefined);
  const broken = aside === undefined || typeof aside === 'string' ? aside : JSON.stringify(aside);
  tell({
    tone: 'error',
    // A truncated link has no invalid field to name.
    key: code === 'unreadable' ? 'link-cut' : notice.about,
    params: { field, code, limit },
    ...(broken === undefined ? {} : { download: { name: 'kubeglass-broken-session.json', content: broken } }),
  });
}

const download = (session: Session): Pick<Notice, 'download'> => ({
  download: { name: 'kubeglass-session.json', content: () => JSON.stringify(session.file) },
});
