import { useState } from 'react';
import type { ImportProblem, ImportSummary, Limitation, ObjectName } from '../logic/types.ts';
import { notTextMessage } from '../../../app/panels/files/file-text.ts';
import { type Translate, useTexts } from '../../../app/i18n/index.ts';
import { Button, Glyph, type Tone } from '../../../app/ui/index.ts';
import type { Skipped } from './read-input.ts';

/** How many rows each click on "Show more" adds. */
const PAGE_ROWS = 50;
/** The API server quotes invalid values, which can be of any length. */
const MAX_TEXT_LENGTH = 600;

export interface Row {
  /** An object or a place, shown as code. */
  readonly name: string;
  readonly text?: string;
}

interface FindingProps {
  readonly tone: Tone;
  readonly title: string;
  /** The start of the details, on one line. */
  readonly preview?: string;
  readonly rows: readonly Row[];
  readonly isOpen?: boolean;
}

export const labelOf = ({ kind, namespace, name }: ObjectName): string =>
  `${kind} ${namespace ? `${namespace}/` : ''}${name}`;

export function problemRow({ object, path, line, message }: ImportProblem, t: Translate<'importing'>): Row {
  const place = path !== undefined && line !== undefined ? t('place', { path, line }) : path;
  if (!object) return { name: place ?? '', text: message };
  return { name: place === undefined ? labelOf(object) : `${labelOf(object)} (${place})`, text: message };
}

export function limitationText(
  { code, detail = '' }: Limitation,
  { kubernetesVersion }: ImportSummary,
  t: Translate<'importing'>,
): string {
  const key = `limitations.${code}.${code === 'operator' && detail ? 'owned' : 'text'}` as 'limitations.volume.text';
  return t(key, { detail, version: `v${kubernetesVersion}` });
}

export const skippedRow = ({ path, reason, problem }: Skipped, t: Translate<'importing'>): Row => ({
  name: path,
  text: problem ? notTextMessage(problem) : t(`skipReasons.${reason === 'other' ? reason : 'unreadable'}`),
});

export const shorten = (text: string): string =>
  text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text;

/** One line of the summary, which expands to a list. Renders nothing without rows. */
export function Finding({ tone, title, preview, rows, isOpen = false }: FindingProps) {
  const { t } = useTexts('importing');
  const [shown, setShown] = useState(PAGE_ROWS);
  if (rows.length === 0) return null;
  return (
    <details className={`import__finding tone--${tone}`} open={isOpen}>
      <summary>
        <Glyph tone={tone} />
        <strong>{title}</strong>
        {preview && <span className="import__preview">{shorten(preview)}</span>}
      </summary>
      <ul aria-label={title} tabIndex={0}>
        {rows.slice(0, shown).map(({ name, text }, index) => (
          <li key={index}>
            <code>{shorten(name)}</code> {text && <span>{shorten(text)}</span>}
          </li>
        ))}
      </ul>
      {rows.length > shown && (
        <Button onClick={() => setShown(shown + PAGE_ROWS)}>{t('showMore', { count: rows.length - shown })}</Button>
      )}
    </details>
  );
}
