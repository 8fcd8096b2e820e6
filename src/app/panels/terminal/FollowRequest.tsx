import { useStore } from 'zustand';
import type { OutputRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, useConcealed } from '../../state/index.ts';
import { Button, Icon } from '../../ui/index.ts';
import { PlaceholderNote } from './PlaceholderNote.tsx';

/** Returns the last network request that the latest command sent, or undefined if it sent none. */
export function requestOf(records: readonly OutputRecord[]): number | undefined {
  const typed = records.findLastIndex(({ kind }) => kind === 'typed');
  return records.slice(typed + 1).findLast(({ kind }) => kind === 'request')?.request;
}

/** A button next to a command's output that replays its request on the stage, and notes about its response. */
export function FollowRequest({ request }: { readonly request: number }) {
  const { t } = useTexts('terminal');
  const record = useStore(store().transcript, ({ records }) => records.findLast((one) => one.request === request));
  const isConcealed = useConcealed();
  return (
    <>
      {!isConcealed && request > 0 && (
        <div className="terminal__follow">
          <Button onClick={() => store().storyPlayer.begin({ id: 'request', about: `packet/${request}` })}>
            {t('follow')}
            <Icon name="chevronRight" />
          </Button>
        </div>
      )}
      {record?.placeholder && <PlaceholderNote {...record.placeholder} />}
      {record?.isTunneled && (
        <p className="terminal__hint" role="note">
          {t('tunnel')}
        </p>
      )}
    </>
  );
}
