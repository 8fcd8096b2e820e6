import { Database, FileCog } from 'lucide-react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../registry/components/use-app-store.ts';
import { isOwnConfig } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';

const ICONS = { storage: Database, config: FileCog };

/** The buttons that open the Storage and Configuration views. Each appears if the cluster has objects for it. */
export function DataButtons() {
  const { t } = useTexts('views');
  const { world, view } = useAppStore();
  const hasClaim = useStore(world.byResource.cell('persistentvolumeclaims'), (keys) => keys.length > 0);
  const hasVolume = useStore(world.byResource.cell('persistentvolumes'), (keys) => keys.length > 0);
  const hasConfigMap = useStore(world.byResource.cell('configmaps'), (keys) => keys.some(isOwnConfig));
  const hasSecret = useStore(world.byResource.cell('secrets'), (keys) => keys.some(isOwnConfig));
  const isUseful = { storage: hasClaim || hasVolume, config: hasConfigMap || hasSecret };
  const buttons = (['storage', 'config'] as const)
    .filter((name) => isUseful[name])
    .map((name) => {
      const [Icon, label] = [ICONS[name], t('open', { figure: t(`figure.${name}`) })];
      const open = (): void => view.setState({ name, subject: undefined });
      return (
        <Button key={name} aria-label={label} title={label} onClick={open}>
          <Icon size={16} />
          <span>{t(`name.${name}`)}</span>
        </Button>
      );
    });
  return buttons;
}
