import type { RoundId, ShopReason } from '../../../../../protocol/host/class-shops.ts';
import { courses } from '../../../../../app/guide/status/challenge.ts';
import { useLanguage, useTexts } from '../../../../../app/i18n/index.ts';
import { Button } from '../../../../../app/ui/index.ts';
import { showShops } from '../show.ts';

const BY_ROUND: Readonly<Record<RoundId, string>> = { power: 'node-dies', release: 'probes', load: 'scale-out' };
const BY_REASON: Readonly<Partial<Record<ShopReason, string>>> = {
  noPod: 'pod-dies',
  noRoom: 'deployment',
  noRollout: 'deployment',
  oldPodsGone: 'deployment',
  otherApp: 'names-stay',
  missing: 'names-stay',
  selector: 'names-stay',
  brokenBefore: 'names-stay',
};

/** Opens the lesson that explains a result. It runs in the student's browser, so their shop stays as it is. */
export function LessonOffer({ round, reason }: { readonly round: RoundId; readonly reason: ShopReason }) {
  const { t } = useTexts('shops');
  const language = useLanguage();
  const [lesson] = courses().flatMap(({ find }) => find(BY_REASON[reason] ?? BY_ROUND[round], language) ?? []);
  if (!lesson || reason === 'late') return null;
  return <Button onClick={() => (showShops(false), lesson.open())}>{t('own.lesson', { title: lesson.title })}</Button>;
}
