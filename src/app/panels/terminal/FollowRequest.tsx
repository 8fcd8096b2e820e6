import { useStore } from 'zustand';
import type { OutputRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { store, useConcealed } from '../../state/index.ts';
import { Button, Icon } from '../../ui/index.ts';
import { PlaceholderNote } from './PlaceholderNote.tsx';

/** Returns the last network request that the latest command sent, or undefined if it sent none. */
export function requestOf(records: readonly OutputRecord[]): number | undefined {
  const typed = records.findLastIndex(({ kind }) => kind === 'typed');
  // A ping is simulated as a connection to port 0, so its story would be about a wrong port.
  if (/(^|\s)ping\s+[-\w]/.test(records[typed]?.text ?? '')) return undefined;
  return records.slice(typed + 1).findLast(({ kind }) => kind === 'request')?.request;
}

/** A button next to a command's output that replays its request on the stage. */
export function FollowRequest({ request }: { readonly request: number }) {
  const { t } = useTexts('terminal');
  if (useConcealed() || request <= 0) return null;
  return (
    <Button onClick={() => store().storyPlayer.begin({ id: 'request', about: `packet/${request}` })}>
      {t('follow')}
      <Icon name="chevronRight" />
    </Button>
  );
}

/** Says where the response to a request came from, if that isn't what it seems. */
export function ResponseNotes({ request }: { readonly request: number }) {
  const { t } = useTexts('terminal');
  const record = useStore(store().transcript, ({ records }) => records.findLast((one) => one.request === request));
  return (
    <>
      {record?.placeholder && <PlaceholderNote {...record.placeholder} />}
      {record?.isTunneled && (
        <p className="terminal__hint" role="note">
          {t('tunnel')}
        </p>
      )}
    </>
  );
}
