import { useState, type ReactNode } from 'react';
import { DRILL_LIMITS, type FailureOutcome } from '../logic/types.ts';
import { useTexts, type Translate } from '../../../app/i18n/index.ts';
import { Glyph, type Tone } from '../../../app/ui/index.ts';
import type { Row } from './drill.ts';
import { affectedServices, impactOf, isOutage } from './impact.ts';
import { nameOf, pendingText, serviceLabel } from './labels.ts';
import { crashText } from './RunStatus.tsx';

const MAX_NOTES = 4;

interface RowNotesProps {
  readonly row: Row;
  /** The Services that have a column. Undefined if the others are filtered out. */
  readonly shown: readonly string[] | undefined;
  readonly onOpen: (service: string) => void;
}

interface Note {
  readonly tone: Tone;
  readonly content: ReactNode;
  readonly title?: string;
}

/** What a row's cells don't show: other Services, a blocked drain, and pods that aren't running. Worst first. */
export function RowNotes({ row: { outcome, crash }, shown, onOpen }: RowNotesProps) {
  const { t } = useTexts('drill');
  const [showsAll, setShowsAll] = useState(false);
  if (!outcome) return <Notes notes={[{ tone: 'lost', content: crashText(t, crash!) }]} />;
  const { services } = outcome;
  const others = shown ? affectedServices([outcome]).filter((name) => !shown.includes(name)) : [];
  const serviceNote = (name: string): Note => {
    const { tone, title, details } = serviceLabel(t, outcome, name);
    const content = (
      <>
        <button type="button" className="link" title={t('table.openService', { name })} onClick={() => onOpen(name)}>
          {name}
        </button>
        : {[title, ...details].join(' · ')}
      </>
    );
    return { tone, content };
  };
  const notes: Note[] = others.filter((name) => isOutage(impactOf(services[name]))).map(serviceNote);
  notes.push(...podNotes(t, outcome));
  notes.push(...others.filter((name) => impactOf(services[name]) === 'reduced').map(serviceNote));
  const dips = others.filter((name) => impactOf(services[name]) === 'dip');
  if (dips.length > 0)
    notes.push({ tone: 'ok', content: t('notes.dips', { count: dips.length }), title: dips.join(', ') });
  if (notes.length === 0 && shown && affectedServices([outcome]).length === 0)
    notes.push({ tone: 'ok', content: t('notes.none') });
  const isLong = notes.length > MAX_NOTES + 1;
  return (
    <>
      <Notes notes={isLong && !showsAll ? notes.slice(0, MAX_NOTES) : notes} />
      {isLong && (
        <button type="button" className="link" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? t('table.showFewer') : t('notes.more', { more: notes.length - MAX_NOTES })}
        </button>
      )}
    </>
  );
}

/** A drain that doesn't finish and pods that don't run, with what to do about those that a dead node holds. */
function podNotes(t: Translate<'drill'>, { blocked, pending, capped, findings }: FailureOutcome): Note[] {
  const notes: Note[] = [];
  if (blocked) {
    const values = { pods: blocked.pods.map(nameOf).join(', '), budgets: blocked.budgets.map(nameOf).join(', ') };
    const why = blocked.error ? 'gaveUp' : values.budgets ? 'budget' : 'blocked';
    notes.push({ tone: 'bad', content: t(`notes.${why}`, { ...values, error: blocked.error ?? '' }) });
  }
  const paused = pending.filter(({ reason }) => reason === 'evictions-paused');
  const total = paused.reduce((sum, { count }) => sum + count, 0);
  const title = paused.map(({ workload }) => nameOf(workload)).join(', ');
  if (total > 0) notes.push({ tone: 'wait', content: t('notes.paused', { total }), title });
  if (capped) notes.push({ tone: 'lost', content: t('notes.capped', { minutes: DRILL_LIMITS.capSeconds / 60 }) });
  for (const pods of pending)
    if (!paused.includes(pods))
      notes.push({ tone: 'wait', content: pendingText(t, pods, findings), title: pods.message });
  if (pending.some(({ state, message }) => state === 'terminating' || message.includes('Multi-Attach')))
    notes.push({ tone: 'done', content: t('notes.outOfService') });
  return notes;
}

function Notes({ notes }: { readonly notes: readonly Note[] }) {
  if (notes.length === 0) return null;
  return (
    <ul className="drill__notes">
      {notes.map(({ tone, content, title }, index) => (
        <li key={index} className={`tone--${tone}`} title={title}>
          <Glyph tone={tone} />
          <span>{content}</span>
        </li>
      ))}
    </ul>
  );
}
