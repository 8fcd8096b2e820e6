import { useTexts } from '../i18n/index.ts';
import { useAppStore } from '../state/index.ts';

/** Counts the workloads that a list has no room for, and opens the App view, which has them all. */
export function MoreWorkloads({ count, isBrief = false }: { readonly count: number; readonly isBrief?: boolean }) {
  const { t } = useTexts('stage');
  const label = useTexts('mechanism').t('moreWorkloads', { count });
  const { navigate } = useAppStore();
  return (
    <button
      type="button"
      className="stage-more nopan"
      aria-label={isBrief ? `+${count} (${label})` : label}
      title={label}
      onClick={() => navigate({ view: 'app' })}
    >
      {isBrief ? `+${count}` : t('fleet.more', { count })}
    </button>
  );
}
