import { useStore } from 'zustand';
import type { OutputRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, useConcealed } from '../../state/index.ts';
import { Button, Icon } from '../../ui/index.ts';

/** Returns the last network request that the latest command sent, or undefined if it sent none. */
export function requestOf(records: readonly OutputRecord[]): number | undefined {
  const typed = records.findLastIndex(({ kind }) => kind === 'typed');
  return records.slice(typed + 1).findLast(({ kind }) => kind === 'request')?.request;
}

/** A button next to a command's output that replays its request on the stage, and a note if it needed the tunnel. */
export function FollowRequest({ request }: { readonly request: number }) {
  const { t } = useTexts('terminal');
  const isTunneled = useStore(
    store().transcript,
    ({ records }) => records.findLast((one) => one.request === request)?.isTunneled,
  );
  const isConcealed = useConcealed();
  return (
    <>
      {!isConcealed && (
        <div className="terminal__follow">
          <Button onClick={() => store().storyPlayer.begin({ id: 'request', about: `packet/${request}` })}>
            {t('follow')}
            <Icon name="chevronRight" />
          </Button>
        </div>
      )}
      {isTunneled && (
        <p className="terminal__hint" role="note">
          {t('tunnel')}
        </p>
      )}
    </>
  );
}
