import { useEffect, useRef } from 'react';
import { useTexts } from '../../../app/i18n/index.ts';
import { type ClassWork, type Standing, STATES } from './wall/standing.ts';
import { StudentTile } from './wall/StudentTile.tsx';
import { Wall } from './wall/Wall.tsx';

interface RosterProps {
  readonly students: readonly Standing[];
  readonly selected: string | undefined;
  readonly onSelect: (id: string) => void;
}

export function Roster({ students, selected, onSelect }: RosterProps) {
  const ref = useRef<HTMLDivElement>(null);
  // A student's details take room from the wall, which can push their tile out of sight.
  useEffect(() => {
    if (selected) ref.current?.querySelector('[aria-pressed=true]')?.scrollIntoView({ block: 'nearest' });
  }, [selected]);
  return (
    <div className="class-view__roster" ref={ref}>
      <Wall>
        {students.map((student) => (
          <StudentTile
            key={student.id}
            student={student}
            isSelected={student.id === selected}
            onSelect={() => onSelect(student.id)}
          />
        ))}
      </Wall>
    </div>
  );
}

/** Counts the students in each state, or says why their state isn't known. */
export function Headline({ students, work }: Pick<RosterProps, 'students'> & { readonly work: ClassWork }) {
  const { t } = useTexts('classroom');
  if (students.length === 0) return <h3 className="class-view__headline">{t('roster.empty')}</h3>;
  const online = t('roster.title', {
    online: students.filter(({ connected }) => connected).length,
    count: students.length,
  });
  const counts = STATES.flatMap((state) => {
    const count = students.filter((student) => student.state === state).length;
    return count > 0 ? [t(`headline.${state}`, { count })] : [];
  });
  return (
    <>
      <h3 className="class-view__headline">{counts.join(', ') || online}</h3>
      <p className="soft">{typeof work === 'string' ? t(`unknown.${work}`) : online}</p>
    </>
  );
}
