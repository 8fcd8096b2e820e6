import type { OutputRecord } from '../../../protocol/index.ts';
import { useTexts } from '../../i18n/index.ts';
import { Button, Icon } from '../../ui/index.ts';
import { openInBrowser } from './browse.ts';

/** The address that the latest command forwards, if that is a `kubectl port-forward` that is still listening. */
export function forwardedAddress(records: readonly OutputRecord[]): string | undefined {
  const latest = records.slice(records.findLastIndex(({ kind }) => kind === 'typed') + 1);
  const output = latest.map(({ kind, text }) => (kind === 'stdout' || kind === 'stderr' ? text : '')).join('');
  const [, local, remote = ''] = /^Forwarding from (?:127\.0\.0\.1|0\.0\.0\.0):(\d+) -> (\d+)/m.exec(output) ?? [];
  const isOnNode = records.findLast(({ kind }) => kind === 'prompt')?.text.startsWith('root@');
  if (local === undefined || isOnNode || /\^C|lost connection to pod/.test(output)) return undefined;
  return `${remote.endsWith('443') ? 'https://' : ''}localhost:${local}`;
}

/** A button that opens a forwarded port in the Browser tab. */
export function ForwardOffer({ records }: { readonly records: readonly OutputRecord[] }) {
  const { t } = useTexts('terminalTabs');
  const address = forwardedAddress(records);
  if (address === undefined) return null;
  return (
    <Button onClick={() => openInBrowser(address)}>
      {t('openForwarded', { address })}
      <Icon name="chevronRight" />
    </Button>
  );
}
