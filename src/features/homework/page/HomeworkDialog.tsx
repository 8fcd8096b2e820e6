import { useEffect, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../../app/i18n/index.ts';
import { Tabs } from '../../../app/ui/index.ts';
import { BuiltInPicker } from './BuiltInPicker.tsx';
import { Frame } from './Frame.tsx';
import { GradedStart } from './GradedStart.tsx';
import { Grading } from './Grading.tsx';
import { HandIn } from './HandIn.tsx';
import { HandOut } from './HandOut.tsx';
import { LessonChooser } from './LessonChooser.tsx';
import { homeworkView } from './open.ts';
import { original } from './original.ts';
import { SetHandIn, SetProgress } from './SetProgress.tsx';
import { Start } from './Start.tsx';
import { TaskPicker } from './TaskPicker.tsx';
import { useTeacherInput } from './useTeacherInput.ts';

/** The dialogs of homework, for both the teacher and the student. */
export function HomeworkDialog(): ReactNode {
  const shown = useStore(homeworkView);
  const [opener] = useState(document.activeElement);
  if (shown.view === 'start')
    return shown.assigned.lessons[0]!.lesson.graded ? <GradedStart {...shown} /> : <Start {...shown} />;
  if (shown.view === 'set') return <SetProgress {...shown} />;
  if (shown.view === 'setHandIn') return <SetHandIn {...shown} />;
  if (shown.view === 'handIn') return <HandIn {...shown} />;
  if (shown.view === 'tasks') return <TaskPicker opener={opener} />;
  return <Teacher opener={opener} view={shown.view} />;
}

function Teacher({ view, opener }: { readonly view: 'handOut' | 'grade'; readonly opener: Element | null }) {
  const { t } = useTexts('homework');
  const { t: tMenu } = useTexts('homeworkMenu');
  const input = useTeacherInput();
  const tabs = (['handOut', 'grade'] as const).map((id) => ({ id, label: tMenu(`tabs.${id}`) }));
  const mustPick = useStore(original) === undefined && view === 'handOut';
  const [isPicking, setPicking] = useState(false);
  useEffect(() => {
    const stops = [original, homeworkView].map((source) => source.subscribe(() => setPicking(false)));
    return () => stops.forEach((stop) => stop());
  }, []);
  const tab = view === 'handOut' ? <HandOut /> : <Grading input={input} />;
  return (
    <Frame title={t('title')} className="homework--teacher" opener={opener}>
      <LessonChooser
        input={input}
        isPicking={isPicking}
        onToggle={mustPick ? undefined : () => setPicking(!isPicking)}
      />
      <p className="homework__error" role="alert">
        {input.error}
      </p>
      <Tabs
        tabs={tabs}
        value={view}
        onChange={(id) => homeworkView.setState({ view: id as typeof view }, true)}
        label={t('title')}
      >
        {mustPick || isPicking ? <BuiltInPicker onChoose={input.chooseBuiltIn} /> : tab}
      </Tabs>
    </Frame>
  );
}
