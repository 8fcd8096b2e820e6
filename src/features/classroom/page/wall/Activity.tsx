import { Text } from '../../../../app/guide/document/Text.tsx';
import { formatVirtual, useTexts } from '../../../../app/i18n/index.ts';
import type { TeacherView } from '../JoinCode.tsx';
import { useAreNamesHidden, useNames } from './names.tsx';
import { withoutNames } from './without-names.ts';

interface ActivityProps {
  readonly view: TeacherView;
  /** The ID of the only student whose actions are listed. */
  readonly only?: string;
}

/** Students' commands, the latest first. */
export function Activity({ view: { students, actions }, only }: ActivityProps) {
  const { t } = useTexts('classroom');
  const nameOf = useNames();
  const isHidden = useAreNamesHidden();
  const byId = new Map(students.map((student) => [student.id, student]));
  const shown = actions.filter(({ student }) => only === undefined || student === only).toReversed();
  if (shown.length === 0) return <p className="soft">{t(only ? 'activity.none' : 'activity.empty')}</p>;
  return (
    <ol className="class-view__activity" aria-label={t('activity.title')} tabIndex={0}>
      {shown.map(({ seq, student: id, atUs, via, text, refused }) => {
        const student = byId.get(id);
        return (
          <li key={seq}>
            <time>{formatVirtual(atUs).slice(0, -4)}</time>
            {!only && <bdi>{student ? nameOf(student) : isHidden ? t('activity.removed') : id}</bdi>}
            <span>
              {refused && <b className="class__problem">{t('activity.refused')} </b>}
              <Text text={[{ text: isHidden ? withoutNames(text, student?.name ?? id) : text, code: true }]} />{' '}
              {via === 'api' && t('activity.api')}
            </span>
          </li>
        );
      })}
    </ol>
  );
}
