import { useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { Icon, IconButton, Menu } from '../../../app/ui/index.ts';
import { take } from './Downloads.tsx';

/** In the presenter's bar: saves the stage as a figure. */
export function SaveFigure() {
  const { t } = useTexts('share');
  const report = (error: unknown): void =>
    store().tell({ tone: 'error', key: 'refused', params: { message: t('failed', { message: String(error) }) } });
  const items = (['png', 'svg'] as const).map((id) => ({
    id,
    label: t(`files.${id}`),
    onSelect: () => void take(id).catch(report),
  }));
  return (
    <Menu items={items} align="end">
      <IconButton className="presenter__desktop" label={t('saveFigure')}>
        <Icon name="download" size={20} />
      </IconButton>
    </Menu>
  );
}
