import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { exportFile, exportLink } from '../../../../app/export/exports.ts';
import { pngOf } from '../../../../app/export/picture.ts';
import { closeEnding } from '../../../../app/guide/status/retry.ts';
import { shownWin, type Win } from '../../../../app/guide/status/zero/win.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { Button, Icon, useKeyBindings } from '../../../../app/ui/index.ts';
import { challengeLink } from './challenge-link.ts';
import { Runs } from './Runs.tsx';
import './win.css';

/** The payoff of "Get it to zero". It lies over the stage, and leaves the guide and the clock within reach. */
export function WinCard() {
  const win = useStore(shownWin);
  return win && <Card win={win} />;
}

function Card({ win }: { readonly win: Win }) {
  const { t } = useTexts('win');
  const picture = useRef<HTMLDivElement>(null);
  const [isCopied, setCopied] = useState(false);
  const [problem, setProblem] = useState<string>();
  const note = useRef<HTMLParagraphElement>(null);
  useEffect(
    () => void ((isCopied || problem) && note.current!.scrollIntoView({ block: 'nearest' })),
    [isCopied, problem],
  );
  const { faultUs, changes } = win;
  const close = (): void => closeEnding({ faultUs, part: 'card' });
  useKeyBindings('page', { Escape: close });
  // What has the focus mustn't be hidden behind the card.
  useEffect(() => {
    const stage = document.getElementById('stage');
    stage?.addEventListener('focusin', close);
    return () => stage?.removeEventListener('focusin', close);
  });
  const run = (task: () => Promise<unknown>) => (): void => {
    setProblem(undefined);
    task().catch((error: unknown) => setProblem(t('failed', { message: String(error) })));
  };
  const copy = async (): Promise<void> => {
    const link = await challengeLink(store().session.file, win);
    if (link) setCopied(await exportLink(link.address, [link.text]));
    else setProblem(t('tooLong'));
  };
  const lines = changes.map(({ text }) => text);
  const save = async () => exportFile('kubeglass-zero.png', await pngOf(picture.current!), lines);
  return (
    <div className="win" onClick={({ target, currentTarget }) => target === currentTarget && close()}>
      <section className="win__card" aria-label={t('label')}>
        <div ref={picture} className="win__picture">
          <Runs win={win} />
        </div>
        <div className="win__buttons">
          {!store().options.embedded && (
            <Button onClick={run(copy)}>
              <Icon name="copy" />
              {t('copy')}
            </Button>
          )}
          <Button look="quiet" onClick={run(save)}>
            {t('save')}
          </Button>
          <Button look="quiet" onClick={close}>
            {t('close')}
          </Button>
        </div>
        <p ref={note} className="win__note" role={problem ? 'alert' : 'status'}>
          {problem ?? (isCopied && t(location.protocol === 'file:' ? 'copiedFile' : 'copied'))}
        </p>
      </section>
    </div>
  );
}
