import { useCallback, useRef, useState, type ReactNode, type Ref } from 'react';
import { formatVirtual, useTexts } from '../../../app/i18n/index.ts';
import { store } from '../../../app/state/index.ts';
import { Dialog } from '../../../app/ui/Dialog.tsx';
import { Check } from '../../../app/ui/Check.tsx';
import { Button, copyText, Icon } from '../../../app/ui/index.ts';
import { ClipFields } from './clip/ClipFields.tsx';
import { CheckedLink } from '../../../app/export/CheckedLink.tsx';
import { Downloads } from './Downloads.tsx';
import { openStep } from './embed-lessons.ts';
import { EmbedFields } from './EmbedFields.tsx';
import { ImportedValues } from '../../../app/export/imported-values.ts';
import { LinkProblem } from './LinkProblem.tsx';
import { PhoneWarning } from './PhoneWarning.tsx';
import { QrCode } from './QrCode.tsx';
import { type Included, type ShareLink, useShareLink } from '../../../app/export/share-address.ts';
import { pageAddress } from '../../../app/ui/page-address.ts';
import { isImported } from '../../../app/guide/status/imported.ts';
import './export.css';

/** Leads with a link, and folds the other ways to share. Everything is generated locally and nothing is uploaded. */
export function ShareDialog({ onClose }: { readonly onClose: () => void }) {
  const { t } = useTexts('share');
  const { t: tClip } = useTexts('clip');
  // A step's moment needs the guide of the present, so the link opens that.
  const [seenUs] = useState(() => (store().stepView.moment ? null : store().playback.getState().playheadUs));
  const [step] = useState(openStep);
  const [start, setStart] = useState(() => startsAt(seenUs, step?.title)[0]!);
  const [included, setIncluded] = useState<Included>({});
  const [hasEnv] = useState(() => new ImportedValues(store().session.file).hasValues);
  const include = (changes: Included): void => setIncluded((before) => ({ ...before, ...changes }));
  const link = useShareLink(start === 'moment' ? seenUs : null, { ...included, fromStart: start === 'firstSlide' });
  const target = targetOf(start, seenUs);
  const linkedStep = start === 'step' ? step : undefined;
  const address = linkedStep ? pageAddress() + linkedStep.fragment : addressOf(link, target === 'replay');
  const text = t(`text.${target}`, { time: formatVirtual(seenUs ?? 0) });
  const hasFocused = useRef(false);
  // Only the first link moves the focus, so that it stays on a choice that changes the link.
  const focusOnce = useCallback((button: HTMLButtonElement | null) => {
    if (!hasFocused.current) button?.focus();
    hasFocused.current = true;
  }, []);
  return (
    <Dialog open onClose={onClose} title={t('title')} text={text} className="share" closeLabel={t('close')}>
      <CheckedLink text={linkedStep?.text ?? ''}>
        {address !== undefined && <Link link={address} copyRef={address ? focusOnce : null} />}
      </CheckedLink>
      <div className="share__rest">
        {!linkedStep && <LinkProblem link={link} onShareSecrets={() => include({ secrets: true })} />}
        <Opens step={step?.title} seenUs={seenUs} start={start} onChoose={setStart} />
        {!linkedStep && <Extras hasEnv={hasEnv} included={included} onChange={include} />}
        <Rows
          qr={
            address !== undefined &&
            location.protocol !== 'file:' && (
              <CheckedLink text={linkedStep?.text ?? ''}>
                {address && <QrCode text={address} label={t('code')} tooLong={t('codeTooLong')} />}
                <PhoneWarning />
              </CheckedLink>
            )
          }
          files={
            <>
              {slideExtras().length > 0 && <p className="soft share__file-note">{t('include.file')}</p>}
              {hasEnv && <p className="soft share__file-note">{t('include.envFiles')}</p>}
              {isImported() && <p className="soft share__file-note">{t('adapted')}</p>}
              <Downloads kinds={['session', 'yaml']} withheld={link.status === 'withheld'} />
            </>
          }
          pictures={
            <>
              <Downloads kinds={['png', 'svg']} />
              <h3 className="share__title">{tClip('title')}</h3>
              <ClipFields />
            </>
          }
          embed={<EmbedFields seenUs={seenUs} included={included} />}
        />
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

/** What the recipient sees first. As in `useShareLink`, a slide on the stage takes the place of its time. */
function targetOf(start: Start, seenUs: number | null): Start | 'slide' | 'replay' {
  const { deck, playback } = store();
  if (deck.state.getState().shown && start === (seenUs === null ? 'present' : 'moment')) return 'slide';
  return start === 'present' && deck.slides.length === 0 && playback.getState().done > 0 ? 'replay' : start;
}

/** Returns '' while the link is being generated, and undefined if there is none. */
function addressOf(link: ShareLink, offersReplay: boolean): string | undefined {
  if (link.status === 'ready') return offersReplay ? `${link.address}&replay` : link.address;
  return link.status === 'loading' ? '' : undefined;
}

function Opens({ seenUs, step, start, onChoose }: OpensProps) {
  const { t } = useTexts('share');
  const starts = startsAt(seenUs, step);
  if (starts.length < 2) return null;
  return (
    <fieldset className="share__opens">
      <legend className="soft">{t('opens')}</legend>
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
      <legend className="soft">{t('include.title')}</legend>
      {extras.map((extra) => (
        <Check
          key={extra}
          label={t(`include.${extra}`)}
          checked={included[extra] ?? false}
          onChange={(checked) => onChange({ [extra]: checked })}
        />
      ))}
      {hasEnv && <p className="share__note">{t(included.env ? 'include.envIn' : 'include.envOut')}</p>}
    </fieldset>
  );
}

/** Shows the link with a copy button. `link` is '' while it's being generated. */
function Link({ link, copyRef }: { readonly link: string; readonly copyRef: Ref<HTMLButtonElement> }) {
  const { t } = useTexts('share');
  const [attempt, setAttempt] = useState<{ link: string; isCopied: boolean }>();
  const isCopied = attempt?.link === link ? attempt.isCopied : undefined;
  const copy = async (): Promise<void> => setAttempt({ link, isCopied: await copyText(link) });
  return (
    <div className="share__link">
      <input
        className="mono share-link"
        readOnly
        value={link}
        aria-label={t('link')}
        onFocus={(event) => event.target.select()}
      />
      <Button ref={copyRef} look="primary" disabled={link === ''} onClick={() => void copy()}>
        <Icon name="copy" />
        {isCopied ? t('copied') : t('copy')}
      </Button>
      {isCopied === false && (
        <p className="share__problem" role="alert">
          {t('copyFailed')}
        </p>
      )}
      {location.protocol === 'file:' && <p className="share__note">{t('fileLink')}</p>}
    </div>
  );
}

const ROWS = ['qr', 'files', 'pictures', 'embed'] as const;

/** A collapsed row for each way to share whose content isn't `false`. Only the open row's content is mounted. */
function Rows(content: Readonly<Record<(typeof ROWS)[number], ReactNode>>) {
  const { t } = useTexts('share');
  const [open, setOpen] = useState<string>();
  return ROWS.filter((row) => content[row] !== false).map((row) => (
    <details key={row} className="share__row" open={row === open}>
      <summary onClick={(event) => (event.preventDefault(), setOpen(row === open ? undefined : row))}>
        {t(`rows.${row}`)}
        <Icon name={row === open ? 'chevronUp' : 'chevronDown'} />
      </summary>
      {row === open && content[row]}
    </details>
  ));
}
