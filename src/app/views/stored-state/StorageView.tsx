import { useMemo } from 'react';
import { useTexts } from '../../i18n/index.ts';
import { kubectl } from '../../kit/gestures/actions.ts';
import { mayChange, navigate } from '../../state/index.ts';
import { Button } from '../../ui/index.ts';
import { Controls, EmptyNamespace, EmptyView, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { STORAGE_EXAMPLE, writeCommand } from './commands.ts';
import { ExampleButton, ObjectSelect } from './DataControls.tsx';
import { storageFigure } from './draw-storage.ts';
import { storageFacts, storageKeys } from './storage-facts.ts';
import { useDataSnapshot } from './useDataSnapshot.ts';

/** A claim's disk with its files, and the node and pod that have it. */
export function StorageView({ room }: ViewProps) {
  const { t } = useTexts('dataView');
  const snapshot = useDataSnapshot('storage');
  const { world } = snapshot;
  const facts = useMemo(() => storageFacts(snapshot), [snapshot]);
  const figure = useMemo(() => facts && storageFigure(facts, world), [facts, world]);
  if (!facts || !figure)
    return world.byResource.count('storageclasses') > 0 ? (
      <EmptyNamespace text={t('storage.empty')}>
        <ExampleButton label={t('storage.create')} manifest={STORAGE_EXAMPLE} />
      </EmptyNamespace>
    ) : (
      <EmptyView text={t('storage.noClass')}>
        <Button onClick={() => navigate({ dialog: 'topology' })}>{t('storage.edit')}</Button>
      </EmptyView>
    );
  const write = writeCommand(facts);
  const node = facts.pods.findLast(({ deletedAtUs }) => deletedAtUs === undefined)?.node;
  return (
    <>
      <Controls>
        <ObjectSelect label={t('storage.subject')} value={facts.key} keys={storageKeys(world)} />
        {write && <Button onClick={() => kubectl(write)}>{t('storage.write')}</Button>}
        {write && node && mayChange(`nodes/${node}`) && (
          <Button onClick={() => kubectl(`kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data`)}>
            {t('storage.drain')}
          </Button>
        )}
      </Controls>
      <FittedPicture figure={figure} room={room} />
    </>
  );
}
