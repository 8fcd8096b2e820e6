import { useState } from 'react';
import { exportFile } from '../../../app/export/exports.ts';
import { translate, formatVirtual, useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Check } from '../../../app/ui/Check.tsx';
import { Button, copyText, Icon } from '../../../app/ui/index.ts';
import { ClipFields } from './clip/ClipFields.tsx';
import { CheckedLink } from '../../../app/export/CheckedLink.tsx';
import { openStep } from './embed-lessons.ts';
import { EmbedFields } from './EmbedFields.tsx';
import { ImportedValues } from '../../../app/export/imported-values.ts';
import { LinkProblem } from './LinkProblem.tsx';
import { QrCode } from './QrCode.tsx';
import { type Included, useShareLink } from '../../../app/export/share-address.ts';
import { lazyModule } from '../../../app/ui/lazy.tsx';
import { pageAddress } from '../../../app/ui/page-address.ts';
import { isImported } from '../../../app/guide/status/imported.ts';
import './export.css';

/**
 * Offers a link that replays the session, and file exports. Everything is generated locally and nothing is uploaded.
 */
export function ShareDialog({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('share');
  const [seenUs] = useState(() => store().playback.getState().playheadUs);
  const [step] = useState(openStep);
  const [start, setStart] = useState(() => startsAt(seenUs, step?.title)[0]!);
  const [included, setIncluded] = useState<Included>({});
  const [hasEnv] = useState(() => new ImportedValues(store().session.file).hasValues);
  const include = (changes: Included): void => setIncluded((before) => ({ ...before, ...changes }));
  const link = useShareLink(start === 'moment' ? seenUs : null, { ...included, fromStart: start === 'firstSlide' });
  const offersReplay = start === 'present' && store().deck.slides.length === 0 && store().playback.getState().done > 0;
  return (
    <Dialog
      open
      onClose={onClose}
      title={t('title')}
      text={t(start === 'step' ? 'stepText' : 'text')}
      className="share"
    >
      <Opens step={step?.title} seenUs={seenUs} start={start} onChoose={setStart} />
      {start === 'step' && step ? (
        <CheckedLink text={step.text}>
          <Link link={pageAddress() + step.fragment} />
        </CheckedLink>
      ) : (
        <>
          <Extras hasEnv={hasEnv} included={included} onChange={include} />
          <LinkProblem link={link} onShareSecrets={() => include({ secrets: true })} />
          {link.status === 'ready' && <Link link={offersReplay ? `${link.address}&replay` : link.address} />}
          {link.status === 'loading' && <Link link="" />}
        </>
      )}
      <Take withheld={link.status === 'withheld'} hasEnv={hasEnv} />
      <Clip />
      <Embed seenUs={seenUs} included={included} />
      <div className="dialog__buttons share__buttons">
        <Button onClick={onClose}>{t('close')}</Button>
      </div>
    </Dialog>
  );
}

type Start = 'step' | 'firstSlide' | 'moment' | 'present';

interface OpensProps {
  readonly seenUs: number | null;
  /** The title of the open lesson's step. */
  readonly step: string | undefined;
  readonly start: Start;
  readonly onChoose: (start: Start) => void;
}

/** Where a link can open. The first is the default. */
const startsAt = (seenUs: number | null, step: string | undefined): Start[] => [
  ...(step ? (['step'] as const) : []),
  ...(store().deck.slides.length > 0 ? (['firstSlide'] as const) : []),
  ...(seenUs === null ? [] : (['moment'] as const)),
  'present',
];

function Opens({ seenUs, step, start, onChoose }: OpensProps) {
  const { t } = useTexts('share');
  const starts = startsAt(seenUs, step);
  if (starts.length < 2) return null;
  return (
    <fieldset className="share__opens">
      <legend>{t('opens')}</legend>
      {starts.map((one) => (
        <label key={one} className="check">
          <input type="radio" name="opens" checked={start === one} onChange={() => onChoose(one)} />
          {t(step && one === 'present' ? 'ownCluster' : one, { name: step ?? '', time: formatVirtual(seenUs ?? 0) })}
        </label>
      ))}
    </fieldset>
  );
}

/** Which of the presenter's own material the slides have. */
function slideExtras(): readonly ('notes' | 'answers')[] {
  const { slides } = store().deck;
  return [
    ...(slides.some(({ notes }) => notes) ? (['notes'] as const) : []),
    ...(slides.some(({ right }) => right !== undefined) ? (['answers'] as const) : []),
  ];
}

interface ExtrasProps {
  readonly hasEnv: boolean;
  readonly included: Included;
  readonly onChange: (changes: Included) => void;
}

/** Lets the sender add speaker notes, correct answers and imported values, for example in a link for another teacher. */
function Extras({ hasEnv, included, onChange }: ExtrasProps) {
  const { t } = useTexts('share');
  const extras = [...slideExtras(), ...(hasEnv ? (['env'] as const) : [])];
  if (extras.length === 0) return null;
  return (
    <fieldset className="share__opens">
      <legend>{t('include.title')}</legend>
      {extras.map((extra) => (
        <Check
          key={extra}
          label={t(`include.${extra}`)}
          checked={included[extra] ?? false}
          onChange={(checked) => onChange({ [extra]: checked })}
        />
      ))}
      {hasEnv && <p className="soft share__env-note">{t(included.env ? 'include.envIn' : 'include.envOut')}</p>}
    </fieldset>
  );
}

/** Shows the link with a copy button and as a QR code. `link` is '' while it's being generated. */
function Link({ link }: { readonly link: string }) {
  const { t } = useTexts('share');
  const [copied, setCopied] = useState(false);
  const copy = async (): Promise<void> => {
    setCopied(await copyText(link));
  };
  return (
    <div className="share__link">
      <div className="share__address">
        <input
          className="mono share-link"
          readOnly
          value={link}
          aria-label={t('link')}
          onFocus={(event) => event.target.select()}
        />
        <Button look="primary" disabled={link === ''} onClick={() => void copy()}>
          <Icon name="copy" />
          {copied ? t('copied') : t('copy')}
        </Button>
      </div>
      {location.protocol === 'file:' ? (
        <p className="share__note">{t('fileLink')}</p>
      ) : (
        link !== '' && <QrCode text={link} label={t('code')} tooLong={t('codeTooLong')} />
      )}
    </div>
  );
}

/** Collapsed by default, because embedding is rarely used. */
function Embed({ seenUs, included }: { readonly seenUs: number | null; readonly included: Included }) {
  const { t } = useTexts('share');
  const [open, setOpen] = useState(false);
  return (
    <details className="share__embed" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t('embed.title')}</summary>
      {open && <EmbedFields seenUs={seenUs} included={included} />}
    </details>
  );
}

function Clip() {
  const { t } = useTexts('clip');
  const [open, setOpen] = useState(false);
  return (
    <details className="share__embed" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{t('title')}</summary>
      {open && <ClipFields />}
    </details>
  );
}

type What = 'session' | 'yaml' | 'png' | 'svg';

/** How long to wait for a view that is still downloading. */
const PICTURE_MS = 60_000;

const manifests = lazyModule(() => import('../../../app/export/manifests.ts'));
const picture = lazyModule(() => import('../../../app/export/picture.ts'));
const settle = lazyModule(() => import('../../../app/export/settle.ts'));

async function take(what: What): Promise<boolean> {
  if (what === 'session') await store().deck.whenComplete();
  if (what === 'session') return exportFile('kubeglass-session.json', JSON.stringify(await store().session.signed()));
  if (what === 'yaml')
    return exportFile(
      'kubeglass-objects.yaml',
      (isImported() ? `# ${translate('share')('adapted')}\n` : '') +
        (await manifests.load()).manifestsOf(store().world.tables.objects) ||
        '# No objects have been created in this cluster yet\n',
    );
  const [{ pictureOfStage, textOfStage }, { withStage }] = await Promise.all([picture.load(), settle.load()]);
  // The stage shows the latest command line.
  const capture = async () => ({ shown: textOfStage(), file: await pictureOfStage(what) });
  const { shown, file } = await withStage(store().view.getState().name, AbortSignal.timeout(PICTURE_MS), capture);
  return exportFile(`kubeglass.${what}`, file, [shown]);
}

/** The files that can be made of a session. `withheld`: this viewer can't download the session itself. */
function Take({ withheld, hasEnv }: { readonly withheld: boolean; readonly hasEnv: boolean }) {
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
    <section aria-label={t('take')}>
      <h3 className="share__title">{t('take')}</h3>
      {slideExtras().length > 0 && <p className="soft share__file-note">{t('include.file')}</p>}
      {hasEnv && <p className="soft share__file-note">{t('include.envFiles')}</p>}
      {isImported() && <p className="soft share__file-note">{t('adapted')}</p>}
      <div className="share__files">
        {(['session', 'yaml', 'png', 'svg'] as const).map((what) => (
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
    </section>
  );
}
