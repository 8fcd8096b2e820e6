import { useEffect } from 'react';
import { Notices } from '../../../../app/shell/Notices.tsx';
import { navigate, store } from '../../../../app/state/index.ts';
import { useClassView } from '../use-server.ts';
import { StudentPage } from './student/StudentPage.tsx';
import { TeacherPage } from './teacher/TeacherPage.tsx';
import '../classroom.css';
import './shops.css';

/** The whole page during "Keep your shop alive". */
export function ShopsPage() {
  const view = useClassView();
  useEffect(() => {
    const feed = store().options.feed!;
    navigate({ dialog: null });
    // The frames of thirty shops for thirty phones would fill a classroom's Wi-Fi.
    feed.setState({ skipsFrames: true });
    return () => feed.setState({ skipsFrames: false });
  }, []);
  if (!view || view.role === 'guest' || !view.shops) return null;
  const { shops } = view;
  return (
    <div className="shops">
      {view.role === 'teacher' ? (
        <TeacherPage key={`${shops.poll} ${shops.failedAtUs}`} shops={shops} code={view.code} />
      ) : (
        <StudentPage key={shops.poll} shops={shops} student={view.student} />
      )}
      <Notices presenting={false} />
    </div>
  );
}
