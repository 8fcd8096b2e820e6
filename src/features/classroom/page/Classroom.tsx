import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { navigate, pageState, store } from '../../../app/state/index.ts';
import { ClassBar } from './ClassBar.tsx';
import { ClassDialog } from './ClassDialog.tsx';
import { ProjectedCode } from './JoinCode.tsx';
import { JoinDialog } from './JoinDialog.tsx';
import { ShopsButton } from './shops/ShopsButton.tsx';
import { StartDialog } from './shops/StartDialog.tsx';
import { useClassView, usePrivate } from './use-server.ts';
import './classroom.css';

const close = (): void => navigate({ dialog: null });

/** Whether the teacher has removed this student since they last joined. */
function useRemoved(): boolean {
  const [isRemoved, setRemoved] = useState(false);
  useEffect(
    () =>
      store().options.feed!.subscribe(({ class: view }, before) => {
        if (view?.role !== before.class?.role) setRemoved(before.class?.role === 'student' && view?.role === 'guest');
      }),
    [],
  );
  return isRemoved;
}

/** The class bar and the dialogs of a class. */
export function Classroom() {
  const view = useClassView();
  const dialog = useStore(pageState, (state) => state.dialog);
  const isRemoved = useRemoved();
  const isPrivate = usePrivate();
  const role = view?.role;
  useEffect(() => {
    // A homework link has a dialog of its own, and needs no class.
    if (role === 'guest') navigate({ dialog: pageState.getState().dialog ?? 'class' });
    else if (role === 'student' && pageState.getState().dialog === 'class') close();
  }, [role]);
  if (!view) return null;
  return (
    <>
      <ClassBar view={view} />
      {view.role === 'guest' && (dialog === 'class' || (!dialog && !isPrivate)) && (
        <JoinDialog isRemoved={isRemoved} onClose={isPrivate ? close : undefined} />
      )}
      {dialog === 'class' && view.role === 'teacher' && (
        <ClassDialog view={view} onClose={close} actions={<ShopsButton view={view} />} />
      )}
      {dialog === 'shops' && view.role === 'teacher' && !view.shops && <StartDialog view={view} onClose={close} />}
      {dialog === 'classCode' && view.role === 'teacher' && <ProjectedCode view={view} onClose={close} />}
    </>
  );
}
