import { useStore } from 'zustand';
import { useTexts } from '../i18n/index.ts';
import { ErrorDetails, NamespaceOffer, useErrorSummary } from '../panels/ErrorSummary.tsx';
import { previewOf } from '../panels/kubectl-errors.ts';
import { outagesOf } from '../../read-cluster/outage.ts';
import { processName } from '../kit/failures/stopped.ts';
import { store, viewUs, type Notice } from '../state/index.ts';

interface NoticeTextProps {
  readonly notice: Notice;
  readonly text: string;
  readonly onToggleDetails: (isOpen: boolean) => void;
}

/** How to bring back the API server or etcd. Undefined while both work. */
function useOutageRemedy(isNeeded: boolean): string | undefined {
  const { t } = useTexts('notices');
  const { world, playback } = store();
  return useStore(playback, (state) => {
    if (!isNeeded) return undefined;
    const outage = outagesOf(world, viewUs(state), { renewDeadlineUs: 0 }).find(
      ({ component, next }) => next !== 'spare' && (component === 'kube-apiserver' || component === 'etcd'),
    );
    if (!outage || outage.state === 'restarted') return undefined;
    const names = { name: processName(outage.actor), machine: outage.actor.split('/')[0]! };
    return t(`errors.remedy.${outage.next === 'restart' ? 'restart' : outage.state}`, names);
  });
}

/** A notice's message. Several errors or one long message are shortened, with the full text under Details. */
export function NoticeText({ notice: { id, code = '', failed }, text, onToggleDetails }: NoticeTextProps) {
  const { stderr = '', stdout = '' } = failed?.result ?? {};
  const remedy = useOutageRemedy(failed !== undefined);
  const short = useErrorSummary(stderr, stdout, remedy) ?? previewOf(text);
  const command = failed?.command;
  return (
    <>
      <p className="notice__text">{short ?? text}</p>
      {command?.type === 'apply' && (
        <NamespaceOffer
          stderr={stderr}
          stdout={stdout}
          onRetry={() => {
            store().notices.getState().dismiss(id);
            void store().actAndNotify(command, code);
          }}
        />
      )}
      {short !== undefined && <ErrorDetails text={text} onToggle={onToggleDetails} />}
    </>
  );
}
