import { useTexts } from '../../../app/i18n/index.ts';
import { Button } from '../../../app/ui/index.ts';
import type { TeacherView } from './JoinCode.tsx';
import { askServer } from './server-request.ts';
import { useNames } from './wall/names.tsx';

/** Asks the teacher about the students who want to continue on another device. */
export function Returns({ view: { returns, students } }: { readonly view: TeacherView }) {
  const { t } = useTexts('classroom');
  const nameOf = useNames();
  return (
    <div className="class-returns" role="status">
      {returns.map(({ student, number }) => {
        const name = nameOf(students.find(({ id }) => id === student)!);
        const decide = (method: string): void => void askServer(method, `class/returns/${number}`);
        return (
          <div key={number}>
            <p>{t('returns.request', { name, number })}</p>
            <Button look="primary" onClick={() => decide('PUT')}>
              {t('returns.approve')}
            </Button>
            <Button onClick={() => decide('DELETE')}>{t('returns.decline')}</Button>
          </div>
        );
      })}
    </div>
  );
}
