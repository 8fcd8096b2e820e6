import type { Node, NodeProps } from '@xyflow/react';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';

type MoreServicesNode = Node<{ readonly count: number; readonly failing: number; readonly width: number }>;

/** The width that its words need, in pixels. */
const MIN_WIDTH_FOR_WORDS = 100;

/** Counts the Services that have no card, and opens the App view, which has them all. */
export function MoreServices({ data: { count, failing, width } }: NodeProps<MoreServicesNode>) {
  const { t } = useTexts('stage');
  const { navigate } = useAppStore();
  const [more, trouble] = [
    t('service.more', { count }),
    failing > 0 ? t('service.moreFailing', { count: failing }) : '',
  ];
  const isBrief = width < MIN_WIDTH_FOR_WORDS;
  return (
    <button
      type="button"
      className="stage-more more-services nopan"
      aria-label={isBrief ? `+${count} (${[more, trouble].filter(Boolean).join(', ')})` : undefined}
      title={t('service.moreHelp')}
      onClick={() => navigate({ view: 'app' })}
    >
      {isBrief ? `+${count}` : more} {trouble && <b>{isBrief ? '!' : trouble}</b>}
    </button>
  );
}
