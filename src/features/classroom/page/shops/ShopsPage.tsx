import { useEffect } from 'react';
import { Notices } from '../../../../app/shell/Notices.tsx';
import { navigate } from '../../../../app/state/index.ts';
import { Returns } from '../Returns.tsx';
import { useClassView } from '../use-server.ts';
import { StudentPage } from './student/StudentPage.tsx';
import { TeacherPage } from './teacher/TeacherPage.tsx';
import '../classroom.css';
import './shops.css';

/** The whole page during "Keep your shop alive". */
export function ShopsPage() {
  const view = useClassView();
  useEffect(() => void navigate({ dialog: null }), []);
  if (!view || view.role === 'guest' || !view.shops) return null;
  const { shops } = view;
  return (
    <div className="shops">
      {view.role === 'teacher' && <Returns view={view} />}
      {view.role === 'teacher' ? (
        <TeacherPage key={`${shops.poll} ${shops.failedAtUs}`} shops={shops} code={view.code} />
      ) : (
        <StudentPage key={shops.poll} shops={shops} student={view.student} />
      )}
      <Notices presenting={false} />
    </div>
  );
}
