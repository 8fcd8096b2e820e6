import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { Feature } from '../../app/registry/feature/feature.ts';
import { store, useLocked } from '../../app/state/index.ts';
import { lazy, lazyAction } from '../../app/ui/lazy.tsx';
import { classroomTexts, pollTexts } from './text/index.ts';
import { classroomState } from './page/state.ts';

declare module '../../app/state/page-state.ts' {
  interface DialogNames {
    /** `Classroom` shows this one, because it depends on the role. */
    class: true;
  }
}

const withText = { needs: [classroomTexts] };
const startServed = lazyAction(() => import('./page/start.ts').then((module) => module.startServed), {
  skipsText: true,
});

function useServer(): void {
  useEffect(() => {
    const { feed, embedded } = store().options;
    if (feed && !embedded) void startServed(store(), feed);
  }, []);
}

export const classroomFeature: Feature = {
  useStartup: useServer,
  dialogs: {
    classCode: {
      View: lazy(() => import('./page/poll/ClassCode.tsx').then((module) => module.ClassCodeDialog), {
        needs: [pollTexts],
      }),
    },
  },
  guide: {
    View: lazy(() => import('./page/FollowedSlide.tsx').then((module) => module.FollowedSlide), withText),
    useIsOpen: () => useStore(classroomState, (state) => state.followsSlide),
    role: 'lesson',
  },
  slots: {
    belowTopBar: {
      View: lazy(() => import('./page/Classroom.tsx').then((module) => module.Classroom), withText),
      useIsShown: () => useStore(classroomState, (state) => state.hasClass),
    },
    buildPanel: {
      View: lazy(() => import('./page/StudentHints.tsx').then((module) => module.BuildHint), withText),
      useIsShown: useLocked,
    },
    lockedBreakPanel: {
      View: lazy(() => import('./page/StudentHints.tsx').then((module) => module.PrivateFaults), withText),
    },
  },
};
