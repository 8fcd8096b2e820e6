import { useState } from 'react';
import { createRoot } from 'react-dom/client';
import { FETCH_TIMEOUT_MS, MAX_FETCH_BYTES, TOO_MANY_REQUESTS } from '../../../protocol/commands/fetch.ts';
import type { TextProblem } from '../../../protocol/text/text-problem.ts';
import { useTexts } from '../../i18n/index.ts';
import type { FetchResult } from '../../panels/fetch/fetch-text.ts';
import { FetchDialog } from '../../panels/fetch/FetchDialog.tsx';
import { notTextMessage } from '../../panels/files/file-text.ts';
import { Dialog } from '../../ui/Dialog.tsx';
import { Button } from '../../ui/index.ts';

export { fetchText } from '../../panels/fetch/fetch-text.ts';

interface RemoteFileProps {
  readonly url: string;
  readonly onDone: (text: string | undefined) => void;
}

function RemoteFile({ url, onDone }: RemoteFileProps) {
  const { t } = useTexts('fetch');
  const [failure, setFailure] = useState<{ problem: DownloadProblem; status?: number; notText?: TextProblem }>();
  const finish = (result: FetchResult): void => {
    if ('text' in result) return onDone(result.text);
    const { problem } = result;
    if (problem === 'declined' || problem === 'rejected') onDone(undefined);
    else setFailure({ ...result, problem });
  };
  if (!failure) return <FetchDialog url={url} source="link" onDone={finish} />;
  const limits = { megabytes: MAX_FETCH_BYTES / 1_048_576, seconds: FETCH_TIMEOUT_MS / 1_000 };
  const problem = failure.status === TOO_MANY_REQUESTS ? 'busy' : failure.problem;
  const text =
    problem === 'binary'
      ? notTextMessage(failure.notText!)
      : t(`problems.${problem}`, { host: new URL(url).host, status: failure.status ?? 0, ...limits });
  return (
    <Dialog open onClose={() => onDone(undefined)} className="fetch-dialog" title={t('failed')} text={text}>
      <code className="fetch-dialog__url">{url}</code>
      <div className="dialog__buttons">
        <Button onClick={() => onDone(undefined)}>{t('close')}</Button>
        <Button onClick={() => setFailure(undefined)}>{t('retry')}</Button>
      </div>
    </Dialog>
  );
}

type DownloadProblem = Exclude<Extract<FetchResult, { problem: string }>['problem'], 'declined' | 'rejected'>;

/**
 * Asks the user, then fetches the file of a link from another host. Resolves to undefined if the user declines or has
 * seen an error. The dialog has its own root, because a link is opened before the page is rendered.
 */
export async function askAndFetch(url: string): Promise<string | undefined> {
  const root = createRoot(document.createElement('div'));
  const text = await new Promise<string | undefined>((resolve) =>
    root.render(<RemoteFile url={url} onDone={resolve} />),
  );
  root.unmount();
  return text;
}
