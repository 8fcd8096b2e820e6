import { useState } from 'react';
import { CheckedLink } from '../../../app/export/CheckedLink.tsx';
import type { StageAsks } from '../../../embed/stage.ts';
import { catalog, type CatalogEntry } from '../../lesson/page/index.ts';
import { formatVirtual, useLanguage, useTexts } from '../../../app/i18n/index.ts';
import { readyStories } from '../../story/page/ready.ts';
import { Check } from '../../../app/ui/Check.tsx';
import { Button, copyText, Icon, Select, type SelectOption } from '../../../app/ui/index.ts';
import {
  embedSnippet,
  type FrameForm,
  type FramePart,
  frameParts,
  type FrameSize,
  frameSizes,
  type FrameOptions,
} from './embed-snippet.ts';
import { openLessonFile, useLinkedSteps } from './embed-lessons.ts';
import { advice, useHost } from './host.ts';
import { ViewOption } from './ViewOption.tsx';
import { store } from '../../../app/state/index.ts';
import { viewFields } from '../../../app/state/navigation/stage-view.ts';
import { isOnlyHere, roomAddress } from '../../../app/ui/page-address.ts';
import { serverTag } from '../../../app/ui/server-tags.ts';
import { type Included, useShareLink } from '../../../app/export/share-address.ts';

const beginning: FrameOptions = { form: 'iframe', size: 'medium', language: '', theme: '', parts: ['time'] };
const PRESENT = 'present';
const MOMENT = 'moment';
const SLIDES = 'slides';
/** No step can have this ID. */
const ALL_STEPS = '*';

interface EmbedFieldsProps {
  readonly seenUs: number | null;
  readonly included: Included;
}

/** Offers HTML only if other sites can show this page, and otherwise says what to do. */
export function EmbedFields(props: EmbedFieldsProps) {
  const { t } = useTexts('share');
  const host = useHost();
  if (!host) return null;
  // Someone who has named other sites means to embed this copy, even on one computer.
  const isLocal = isOnlyHere() && !host.sites?.some((site) => site !== location.origin);
  const obstacle = host.sites?.length === 0 ? (serverTag('served') ? 'server' : 'host') : isLocal && 'local';
  const notes = [
    t(`embed.${obstacle || 'note'}`),
    !obstacle && host.sites && t('embed.sites', { sites: host.sites.join(', ') }),
    isOnlyHere() && t(advice()),
    obstacle !== 'local' && location.protocol === 'http:' && t('embed.http'),
  ];
  return (
    <>
      <p className="share__file-note">{notes.filter(Boolean).join(' ')}</p>
      {!obstacle && <EmbedOptions {...props} hasElement={host.hasWholeSite} />}
    </>
  );
}

/**
 * Options for embedding the stage in a course page, and the HTML to copy. `seenUs` is the displayed time, or null for
 * the present.
 */
function EmbedOptions({ seenUs, included, hasElement }: EmbedFieldsProps & { readonly hasElement: boolean }) {
  const { t } = useTexts('share');
  const own = useLanguage();
  const hasSlides = store().deck.slides.length > 0;
  const [wishes, setWishes] = useState(beginning);
  const [opens, setOpens] = useState(hasSlides ? SLIDES : seenUs === null ? PRESENT : MOMENT);
  const change = (changes: Partial<FrameOptions>): void => setWishes((before) => ({ ...before, ...changes }));
  const shared = useShareLink(opens === MOMENT ? seenUs : null, { ...included, fromStart: opens === SLIDES });
  const language = wishes.language === '' ? own : wishes.language;
  const readyOnes = useReadyOnes();
  const ready = readyOnes.find(({ value }) => value === opens);
  const [step, setStep] = useState(ALL_STEPS);
  const steps = useLinkedSteps(ready?.lesson, own).map(({ value, title }, index) => ({
    value,
    label: t('embed.oneStep', { number: index + 1, name: title }),
  }));
  const [view, setView] = useState(() => store().view.getState());
  const link = shared.status === 'ready' ? new URL(shared.address).hash.slice(1) : undefined;
  // Lessons, stories and slides choose their own views.
  const hasView = !ready && !link?.startsWith('slide=');
  const begins =
    (ready && { ...ready.begins, step: step === ALL_STEPS ? '' : step }) ??
    (link === undefined ? undefined : { link, ...(hasView ? viewFields(view) : {}) });
  return (
    <>
      <div className="share__options">
        <Option
          label={t('embed.opens')}
          value={opens}
          onChange={(value) => (setOpens(value), setStep(ALL_STEPS))}
          options={[
            ...(hasSlides ? [{ value: SLIDES, label: t('firstSlide') }] : []),
            ...(seenUs === null ? [] : [{ value: MOMENT, label: t('moment', { time: formatVirtual(seenUs) }) }]),
            { value: PRESENT, label: t('embed.present') },
            ...readyOnes,
          ]}
        />
        {steps.length > 0 && (
          <Option
            label={t('embed.step')}
            value={step}
            onChange={setStep}
            options={[{ value: ALL_STEPS, label: t('embed.allSteps') }, ...steps]}
          />
        )}
        {hasView && <ViewOption value={view.name} onChange={(name) => setView({ ...view, name })} />}
        <Appearance wishes={wishes} hasElement={hasElement} onChange={change} />
      </div>
      <Parts chosen={wishes.parts} onChange={(parts) => change({ parts })} />
      {begins === undefined && shared.status !== 'loading' ? (
        <p role="status">{t(shared.status === 'too-long' ? 'tooLong' : 'secrets.seeWarning')}</p>
      ) : (
        <CheckedLink text={ready?.text ?? ''}>
          <Snippet
            form={wishes.form}
            text={begins ? embedSnippet(roomAddress(), begins, ready?.title[language] ?? 'Kubeglass', wishes) : ''}
          />
        </CheckedLink>
      )}
    </>
  );
}

interface ReadyOne {
  readonly value: string;
  readonly label: string;
  /** The frame's accessible name. */
  readonly title: CatalogEntry['title'];
  readonly begins: Partial<StageAsks>;
  /** The key of the lesson, if it is one. */
  readonly lesson?: string;
  /** The lesson file that the link contains, if any. */
  readonly text?: string;
}

/** Lists what can be embedded besides this session: the open lesson file, the course's lessons, and the stories. */
function useReadyOnes(): ReadyOne[] {
  const { t } = useTexts('share');
  const { t: tStories } = useTexts('stories');
  const own = useLanguage();
  const [file] = useState(openLessonFile);
  return [
    ...(file ? [file] : []).map(({ key, link, text, title }) => ({
      value: `lesson ${key}`,
      label: t('embed.lesson', { name: title[own] }),
      title,
      begins: { link },
      text,
      lesson: key,
    })),
    ...catalog.map(({ id, title }) => ({
      value: `lesson ${id}`,
      label: t('embed.lesson', { name: title[own] }),
      title,
      begins: { lesson: id },
      lesson: id,
    })),
    ...readyStories.map(({ id }) => {
      const name = tStories(`titles.${id}`);
      // Only one language's messages are loaded at a time.
      const title = { en: name, ko: name };
      return { value: `story ${id}`, label: t('embed.story', { name }), title, begins: { story: id } };
    }),
  ];
}

interface AppearanceProps {
  readonly wishes: FrameOptions;
  readonly hasElement: boolean;
  readonly onChange: (changes: Partial<FrameOptions>) => void;
}

function Appearance({ wishes: { form, size, language, theme }, hasElement, onChange }: AppearanceProps) {
  const { t } = useTexts('share');
  const sizes = Object.entries(frameSizes).map(([value, [width, height]]) => ({
    value,
    label: value === 'full' ? t('embed.full', { height }) : `${width} × ${height}`,
  }));
  return (
    <>
      <Option
        label={t('embed.form')}
        value={form}
        onChange={(value) => onChange({ form: value as FrameForm })}
        options={[
          { value: 'iframe', label: t('embed.iframe') },
          ...(hasElement ? [{ value: 'element', label: t('embed.element') }] : []),
        ]}
      />
      <Option
        label={t('embed.size')}
        value={size}
        onChange={(value) => onChange({ size: value as FrameSize })}
        options={sizes}
      />
      <Option
        label={t('embed.language')}
        value={language || READERS}
        onChange={(value) => onChange({ language: value === READERS ? '' : (value as 'en' | 'ko') })}
        options={[
          { value: READERS, label: t('embed.readers') },
          { value: 'en', label: 'English' },
          { value: 'ko', label: '한국어' },
        ]}
      />
      <Option
        label={t('embed.theme')}
        value={theme || READERS}
        onChange={(value) => onChange({ theme: value === READERS ? '' : (value as 'light' | 'dark') })}
        options={[
          { value: READERS, label: t('embed.readers') },
          { value: 'light', label: t('embed.light') },
          { value: 'dark', label: t('embed.dark') },
        ]}
      />
    </>
  );
}

/** A Select option can't have an empty value. */
const READERS = 'readers';

interface OptionProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly SelectOption[];
  readonly onChange: (value: string) => void;
}

function Option({ label, ...select }: OptionProps) {
  return (
    <div className="field">
      <span className="field__label" aria-hidden>
        {label}
      </span>
      <Select label={label} {...select} />
    </div>
  );
}

interface PartsProps {
  readonly chosen: readonly FramePart[];
  readonly onChange: (parts: readonly FramePart[]) => void;
}

function Parts({ chosen, onChange }: PartsProps) {
  const { t } = useTexts('share');
  return (
    <fieldset className="share__opens">
      <legend>{t('embed.parts')}</legend>
      {frameParts.map((part) => (
        <Check
          key={part}
          label={t(`embed.part.${part}`)}
          checked={chosen.includes(part)}
          onChange={(checked) => onChange(frameParts.filter((one) => (one === part ? checked : chosen.includes(one))))}
        />
      ))}
    </fieldset>
  );
}

/** `text` is '' while the snippet is being generated. */
function Snippet({ form, text }: { readonly form: FrameForm; readonly text: string }) {
  const { t } = useTexts('share');
  const [copied, setCopied] = useState<string>();
  const copy = async (): Promise<void> => {
    if (await copyText(text)) setCopied(text);
  };
  return (
    <>
      <textarea
        className="share__snippet mono"
        readOnly
        rows={3}
        value={text}
        aria-label={t('embed.snippet')}
        onFocus={({ target }) => target.select()}
      />
      <Button disabled={text === ''} onClick={() => void copy()}>
        <Icon name="copy" />
        {copied === text && text !== '' ? t('copied') : t('embed.copy')}
      </Button>
      {form === 'element' && <p className="share__note">{t('embed.tells')}</p>}
    </>
  );
}
