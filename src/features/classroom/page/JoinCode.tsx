import type { ClassView } from '../../../protocol/index.ts';
import { useTexts } from '../../../app/i18n/index.ts';
import { isOnlyHere, roomAddress } from '../../../app/ui/page-address.ts';
import { QrCode } from '../../share/page/QrCode.tsx';
import { Button, useKeyBindings } from '../../../app/ui/index.ts';

export type TeacherView = Extract<ClassView, { role: 'teacher' }>;

/** The server's address, as students type it. */
const typedAddress = (): string => roomAddress().replace(/\/?([?#].*)?$/, '');

/** How to join: the QR code, and the address and code for those who type them. */
export function JoinCode({ code }: { readonly code: string }) {
  const { t } = useTexts('classroom');
  const { origin, pathname } = new URL(roomAddress());
  return (
    <div className="join-code">
      <QrCode text={`${origin}${pathname}?join=${code}`} label={t('view.qr')} tooLong="" />
      <dl>
        <dt>{t('view.address')}</dt>
        <dd className="join-code__address">{typedAddress()}</dd>
        <dt>{t('joinCode')}</dt>
        <dd className="join-code__code">{code}</dd>
      </dl>
      {isOnlyHere() && <p className="class__problem">{t('view.onlyHere')}</p>}
    </div>
  );
}

/** The address and the code, for a corner of the screen. */
export function SmallJoinCode({ code }: { readonly code: string }) {
  const { t } = useTexts('classroom');
  return (
    <p className="small-join-code">
      {t('joinCode')} <b>{code}</b> <span>{typedAddress()}</span>
    </p>
  );
}

/** Covers the stage during a presentation, so that the slide stays readable. It shows no names. */
export function ProjectedCode({ view, onClose }: { readonly view: TeacherView; readonly onClose: () => void }) {
  const { t } = useTexts('classroom');
  useKeyBindings('overlay', { Escape: onClose });
  return (
    <section className="projected-code" aria-label={t('join.title')}>
      <JoinCode code={view.code} />
      <footer>
        <p role="status">{t('connected', { count: view.students.filter(({ connected }) => connected).length })}</p>
        <Button onClick={onClose}>{t('close')}</Button>
      </footer>
    </section>
  );
}
