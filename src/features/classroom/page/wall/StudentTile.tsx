import type { LessonProgress } from '../../../../protocol/index.ts';
import { useTexts } from '../../../../app/i18n/index.ts';
import { Glyph } from '../../../../app/ui/index.ts';
import { useNames } from './names.tsx';
import type { Standing } from './standing.ts';
import { Tile } from './Wall.tsx';

const TONES = { fine: 'ok', waiting: 'warn', stuck: 'bad', idle: 'idle' } as const;
/** A student's default quota. */
const MAX_PODS = 10;
/** A longer reason gets a smaller font and a second line. */
const LONG_REASON = 20;

interface StudentTileProps {
  readonly student: Standing;
  readonly isSelected: boolean;
  readonly onSelect: () => void;
}

export function StudentTile({ student, ...selection }: StudentTileProps) {
  const { t } = useTexts('classroom');
  const nameOf = useNames();
  const summary = useSummary(student);
  const { state, work, connected, progress } = student;
  const isLong = state === 'stuck' && summary.length > LONG_REASON;
  const status = t(state ? `state.${state}` : connected ? 'state.online' : 'state.away');
  return (
    <Tile name={nameOf(student)} tone={TONES[state ?? 'idle']} status={status} {...selection}>
      <span className="student-tile__row">
        <span className="student-tile__pods">
          {work?.pods.slice(0, MAX_PODS).map(({ name, tone }) => (
            <Glyph key={name} tone={tone} className={`tone--${tone}`} />
          ))}
        </span>
        {progress && (
          <small>
            <Progress {...progress} />
          </small>
        )}{' '}
        {state && !connected && <small>{t('state.away')}</small>}
      </span>{' '}
      <bdi className="student-tile__summary" title={summary} data-long={isLong}>
        {summary.split(/(?=[A-Z])/).flatMap((part, index) => (isLong ? [part, <wbr key={index} />] : part))}
      </bdi>
    </Tile>
  );
}

/** The most important fact about a student, in a few words. */
export function useSummary({ state, work, isRefused, progress, actions }: Standing): string {
  const { t } = useTexts('classroom');
  const { pods = [], troubles: [trouble] = [] } = work ?? {};
  if (trouble) return trouble.label;
  if (isRefused) return t('trouble.refused');
  const total = pods.filter(({ tone }) => tone !== 'done').length;
  if (total > 0) return t('roster.ready', { ready: pods.filter(({ ready }) => ready).length, total });
  if (progress) return progress.title;
  if (!state) return t('roster.actions', { count: actions });
  return pods[0]?.status ?? t(work ? 'roster.noPods' : actions > 0 ? 'roster.nothing' : 'roster.notStarted');
}

export function Progress({ step, steps, done }: LessonProgress) {
  const { t } = useTexts('classroom');
  return t(done ? 'roster.done' : 'roster.step', { step, steps });
}
