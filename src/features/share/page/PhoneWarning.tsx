import { useTexts } from '../../../app/i18n/index.ts';
import { isOnlyHere } from '../../../app/ui/page-address.ts';
import { isSingleFile } from '../../../app/ui/single-file.ts';
import { advice } from './host.ts';
import './export.css';

/** The size of this page as its host sent it. A browser may report 0 for a cached page; its scripts are nearly all of it. */
function megabytes(): number {
  const [load] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return Math.round(
    (load?.encodedBodySize || [...document.scripts].reduce((sum, { text }) => sum + text.length, 0)) / 1e6,
  );
}

/** Goes beside a QR code. Says if phones can't reach this page, or have to download the whole single file. */
export function PhoneWarning({ opensThisPage = true }: { readonly opensThisPage?: boolean }) {
  const { t } = useTexts('share');
  if (isOnlyHere()) return <small className="share__problem">{`${t('noPhones')} ${t(advice())}`}</small>;
  return isSingleFile() && opensThisPage && <small>{t('phoneSize', { size: megabytes() })}</small>;
}
