import { useState } from 'react';
import { exportFile } from '../../../app/export/exports.ts';
import { isImported } from '../../../app/guide/status/imported.ts';
import { translate, useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { Button, Icon } from '../../../app/ui/index.ts';
import { lazyModule } from '../../../app/ui/lazy.tsx';

type What = 'session' | 'yaml' | 'png' | 'svg';

/** How long to wait for a view that is still downloading. */
const PICTURE_MS = 60_000;

const manifests = lazyModule(() => import('../../../app/export/manifests.ts'));
const picture = lazyModule(() => import('../../../app/export/picture.ts'));
const figure = lazyModule(() => import('../../../app/export/figure.ts'));
const settle = lazyModule(() => import('../../../app/export/settle.ts'));

/** Downloads a file. Resolves to false if the user declined. */
export async function take(what: What): Promise<boolean> {
  if (what === 'session') await store().deck.whenComplete();
  if (what === 'session') return exportFile('kubeglass-session.json', JSON.stringify(await store().session.signed()));
  if (what === 'yaml')
    return exportFile(
      'kubeglass-objects.yaml',
      (isImported() ? `# ${translate('share')('adapted')}\n` : '') +
        (await manifests.load()).manifestsOf(store().world.tables.objects) ||
        '# No objects have been created in this cluster yet\n',
    );
  const [{ textOfStage }, { captionOfStage, figureFile }, stage] = await Promise.all([
    picture.load(),
    figure.load(),
    settle.load(),
  ]);
  // The stage shows the latest command line.
  const capture = async () => ({ shown: `${captionOfStage()} ${textOfStage()}`, file: await figureFile(what) });
  const [{ name }, signal] = [store().view.getState(), AbortSignal.timeout(PICTURE_MS)];
  const { shown, file } = await stage.withStage(name, signal, () => stage.withWholeDiagram(signal, capture));
  return exportFile(`kubeglass.${what}`, file, [shown]);
}

/** A button for each kind of file. `withheld`: this viewer can't download the session itself. */
export function Downloads({ kinds, withheld }: { readonly kinds: readonly What[]; readonly withheld?: boolean }) {
  const { t } = useTexts('share');
  const [busy, setBusy] = useState<What>();
  const [problem, setProblem] = useState<string>();
  const run = (what: What) => async (): Promise<void> => {
    setBusy(what);
    setProblem(undefined);
    await take(what).catch((error: unknown) => setProblem(t('failed', { message: String(error) })));
    setBusy(undefined);
  };
  return (
    <>
      <div className="share__files">
        {kinds.map((what) => (
          <Button
            key={what}
            disabled={busy !== undefined || (withheld && what === 'session')}
            aria-description={t(`hints.${what}`)}
            title={t(`hints.${what}`)}
            onClick={() => void run(what)()}
          >
            <Icon name="download" />
            {t(`files.${what}`)}
          </Button>
        ))}
      </div>
      {problem !== undefined && (
        <p className="share__problem" role="alert">
          {problem}
        </p>
      )}
    </>
  );
}
