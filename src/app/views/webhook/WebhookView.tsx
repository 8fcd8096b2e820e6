import { useMemo, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { splitObjectKey } from '../../../read-cluster/objects.ts';
import { useTexts } from '../../i18n/index.ts';
import { useAppStore } from '../../state/index.ts';
import { ExampleButton } from '../stored-state/DataControls.tsx';
import { Controls, EmptyView, SubjectSelect, type ViewProps } from '../drawing/Controls.tsx';
import { FittedPicture } from '../drawing/FittedPicture.tsx';
import { useSnapshot } from '../drawing/snapshot.ts';
import { webhookFigure } from './draw.ts';
import { EXAMPLE } from './example.ts';
import { webhooksOf } from './facts.ts';

/** The API server's calls to an admission webhook, and the requests that depend on them. */
export function WebhookView({ room }: ViewProps): ReactNode {
  const { t } = useTexts('webhookView');
  const snapshot = useSnapshot();
  // A webhook is only part of an object, so the snapshot's subjects can't name it.
  const chosen = useStore(useAppStore().view, ({ subject }) => subject);
  const figure = useMemo(() => webhookFigure(snapshot, chosen), [snapshot, chosen]);
  if (!figure)
    return (
      <EmptyView text={t('empty')}>
        <ExampleButton label={t('example')} manifest={EXAMPLE} />
      </EmptyView>
    );
  const options = webhooksOf(snapshot.world).map(({ id, key, stage, spec }) => ({
    value: id,
    label: `${spec.name} (${t(stage)}, ${splitObjectKey(key).name})`,
  }));
  return (
    <>
      {options.length > 1 && (
        <Controls>
          <SubjectSelect label={t('subject')} value={figure.subject} options={options} />
        </Controls>
      )}
      <FittedPicture figure={figure} room={room} />
    </>
  );
}
