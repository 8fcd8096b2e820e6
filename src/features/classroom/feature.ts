import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { Feature } from '../../app/feature-api/feature.ts';
import { store, useLocked } from '../../app/state/index.ts';
import { lazy, lazyAction, lazyModule } from '../../app/ui/lazy.tsx';
import { classroomTexts, pollTexts, shopTexts, teachTexts } from './text/index.ts';
import { classroomState } from './page/state.ts';
import { contributedCode } from '../../app/feature-api/index.ts';

declare module '../../app/state/navigation/page-state.ts' {
  interface DialogNames {
    /** `Classroom` shows these, because they depend on the role. */
    class: true;
    shops: true;
  }
}

const withText = { needs: [classroomTexts] };
const withShopText = { needs: [classroomTexts, shopTexts] };
const startServed = lazyAction(() => import('./page/start.ts').then((module) => module.startServed), {
  skipsText: true,
});

function useServer(): void {
  useEffect(() => {
    const { feed, embedded } = store().options;
    if (feed && !embedded) void startServed(store(), feed);
  }, []);
}

const useFollowsSlide = (): boolean => useStore(classroomState, (state) => state.followsSlide);

export const classroomFeature: Feature = {
  useStartup: useServer,
  mergeWork: lazyModule(() => import('./page/stored-slides.ts').then((module) => module.mergeSlides)),
  describeWork: lazyModule(() => import('./page/stored-slides.ts').then((module) => module.describeSlides)),
  dialogs: {
    classCode: {
      View: lazy(() => import('./page/poll/ClassCode.tsx').then((module) => module.ClassCodeDialog), {
        needs: [pollTexts],
      }),
    },
  },
  page: {
    View: lazy(() => import('./page/shops/ShopsPage.tsx').then((module) => module.ShopsPage), {
      needs: [...withShopText.needs, contributedCode('course')],
    }),
    useIsShown: () => useStore(classroomState, (state) => state.hasShops && state.wantsShops),
  },
  guide: {
    View: lazy(() => import('./page/FollowedSlide.tsx').then((module) => module.FollowedSlide), withText),
    useIsOpen: useFollowsSlide,
    role: 'lesson',
  },
  slots: {
    teachPanel: {
      View: lazy(() => import('./page/TeachClass.tsx').then((module) => module.TeachClass), { needs: [teachTexts] }),
      useIsShown: () => useStore(classroomState, (state) => !state.hasClass),
    },
    belowTopBar: {
      View: lazy(() => import('./page/Classroom.tsx').then((module) => module.Classroom), withShopText),
      useIsShown: () => useStore(classroomState, (state) => state.hasClass),
    },
    aboveStage: {
      View: lazy(() => import('./page/SlideStage.tsx').then((module) => module.SlideStageBar), withText),
      useIsShown: useFollowsSlide,
    },
    overStage: {
      View: lazy(() => import('./page/SlideStage.tsx').then((module) => module.SlideStage), withText),
      useIsShown: useFollowsSlide,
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
