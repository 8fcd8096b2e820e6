import { useStore } from 'zustand';
import type { ClassView, Student } from '../../../protocol/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { navigate, store } from '../../../app/state/index.ts';
import { CONTROL_API } from './server-request.ts';
import { Button, Icon } from '../../../app/ui/index.ts';
import { pollsOf } from '../logic/polls.ts';
import type { TeacherView } from './JoinCode.tsx';
import { Returns } from './Returns.tsx';
import { returnToClass } from './return-to-class.ts';
import { ShopsButton, ShopsStatus } from './shops/ShopsButton.tsx';
import { shopsIn } from './shops/show.ts';
import { useClassView, useDeckView, usePrivate } from './use-server.ts';
import { HideNames, useAreNamesHidden } from './wall/names.tsx';

const openDialog = (): void => navigate({ dialog: 'class' });

/** Says who the user is in the class, and which cluster the page shows. */
export function ClassBar({ view }: { readonly view: ClassView }) {
  const { t } = useTexts('classroom');
  const isPrivate = usePrivate();
  const hasSlides = useStore(store().playback, (state) => state.ownBookmarks.length > 0);
  // Slides have their own cluster, but a teacher who opens them hasn't left the class.
  if (view.role === 'teacher' && (!isPrivate || hasSlides)) return <TeacherBar view={view} isPrivate={isPrivate} />;
  if (view.role === 'guest' && !isPrivate) return null;
  return (
    <section className={isPrivate ? 'class-bar class-bar--private' : 'class-bar'} aria-label={t('class')}>
      {isPrivate ? <PrivateCluster /> : view.role === 'student' && <Identity {...view.student} />}
      {!isPrivate && <ShopsButton view={view} />}
      {view.role !== 'student' && (
        <Button onClick={openDialog}>{t(view.role === 'guest' ? 'join.submit' : 'view.title')}</Button>
      )}
      {view.role === 'teacher' && <Returns view={view} />}
    </section>
  );
}

function TeacherBar({ view, isPrivate }: { readonly view: TeacherView; readonly isPrivate: boolean }) {
  const { t } = useTexts('classroom');
  const hidesNames = useAreNamesHidden() && !isPrivate;
  return (
    <section className="class-bar" aria-label={t('class')}>
      <p>
        <b>{t('bar.code', { code: view.code })}</b>
        <span>{t('connected', { count: view.students.filter(({ connected }) => connected).length })}</span>
        {view.shops && <ShopsStatus shops={view.shops} />}
        {isPrivate && <span>{t('bar.slides')}</span>}
        {hidesNames && <span>{t('names.hidden')}</span>}
      </p>
      {hidesNames && <HideNames />}
      {isPrivate && <Button onClick={returnToClass}>{t('bar.shared')}</Button>}
      {(view.shops || !isPrivate) && <ShopsButton view={view} look={view.shops ? 'primary' : 'plain'} />}
      <Button onClick={openDialog}>{t('view.title')}</Button>
      <Returns view={view} />
    </section>
  );
}

function Identity({ id, name }: Student) {
  const shops = shopsIn(useClassView());
  const { t } = useTexts('classroom');
  return (
    <>
      <p>
        <b>
          <bdi>{name}</bdi>
        </b>
        <span>
          {t('namespace')} <code>{id}</code>
        </span>
        {shops && <ShopsStatus shops={shops} />}
      </p>
      <Button onClick={() => store().offerLine()}>{t('bar.terminal')}</Button>
      <a
        className="button"
        href={`${CONTROL_API}/class/kubeconfig`}
        download={`${id}.kubeconfig`}
        aria-label={t('bar.kubeconfig')}
        title={t('bar.kubeconfigHint', { file: `${id}.kubeconfig` })}
      >
        <Icon name="download" />
        kubeconfig
      </a>
    </>
  );
}

function PrivateCluster() {
  const { t } = useTexts('classroom');
  const deck = useDeckView();
  const view = useClassView();
  const shops = shopsIn(view);
  const isStudent = view?.role === 'student';
  const slide = isStudent ? deck?.slides[deck.at] : undefined;
  const status = !slide ? 'privateHint' : pollsOf(deck!).asked ? 'asking' : 'presenting';
  return (
    <>
      <p>
        <b>{t('bar.private')}</b>
        {shops ? <ShopsStatus shops={shops} /> : <span role="status">{t(`bar.${status}`)}</span>}
      </p>
      <Button look="primary" onClick={returnToClass}>
        {t('bar.back')}
      </Button>
    </>
  );
}
