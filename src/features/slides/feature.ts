import { useStore } from 'zustand';
import { translate } from '../../app/i18n/index.ts';
import type { Feature } from '../../app/feature-api/feature.ts';
import { navigate, pageState } from '../../app/state/index.ts';
import { lazy, lazyAction, lazyModule } from '../../app/ui/lazy.tsx';
import { presenterActions, presentLesson } from './page/actions.ts';
import { useSlide } from './page/useSlide.ts';
import { useSlidesStartup } from './page/useSlidesStartup.ts';
import { handoutTexts, texts } from './text/index.ts';
import { loadSlidePlayer } from './page/load-player.ts';

declare module '../../app/state/navigation/page-state.ts' {
  interface DialogNames {
    handout: true;
    slideOverview: true;
    /** A QR code for the audience. Presenting offers it if another feature has this dialog. */
    classCode: true;
  }
}

const useHasSlide = (): boolean => useSlide() !== undefined;

export const slidesFeature: Feature = {
  texts,
  useStartup: useSlidesStartup,
  dialogs: {
    slideOverview: { View: lazy(() => import('./page/present/Overview.tsx').then((module) => module.Overview)) },
    handout: {
      View: lazy(() => import('./page/handout/HandoutDialog.tsx').then((module) => module.HandoutDialog), {
        needs: [handoutTexts],
      }),
    },
  },
  guide: {
    View: lazy(() => import('./page/Slide.tsx').then((module) => module.Slide)),
    useIsOpen: useHasSlide,
    role: 'story',
    editedIn: 'slides',
  },
  slots: {
    teachPanel: {
      id: 'slides',
      View: lazy(() => import('./page/TeachSlides.tsx').then((module) => module.TeachSlides)),
    },
    overStage: {
      View: lazy(() => import('./page/Slide.tsx').then((module) => module.SlideCover)),
      useIsShown: useHasSlide,
    },
    belowStage: {
      View: lazy(() => import('./page/present/Present.tsx').then((module) => module.Present)),
      useIsShown: () => useStore(pageState, (state) => state.presenting),
    },
  },
  railTab: {
    id: 'slides',
    label: () => translate('slidesMenu')('tab'),
    View: lazy(() => import('./page/SlidesPanel.tsx').then((module) => module.SlidesPanel)),
  },
  menus: {
    topBar: () =>
      presenterActions().flatMap((action) => (action.id === 'present' ? { ...action, icon: 'present' } : [])),
    more: () =>
      presenterActions().flatMap((action) => (action.id === 'notes' ? { ...action, before: 'sessions' } : [])),
  },
  palette: lazyModule(() => import('./page/palette.ts').then((module) => module.slidesChoices)),
  links: {
    matches: ({ opens, slide }) => slide !== undefined || /^#(slides|step)=/.test(opens),
    sessionOf: lazyAction(() => import('./page/link.ts').then((module) => module.slidesSession)),
    arrive: lazyAction(() => import('./page/arrival.ts').then((module) => module.showSlideOnArrival), {
      skipsText: true,
    }),
  },
  mergeWork: lazyModule(() => import('./page/presenter/saved-notes.ts').then((module) => module.mergeNotes)),
  loadSlidePlayer,
  presentLesson,
  playLesson: lazyModule(() => import('./page/played-lesson.ts').then((module) => module.playLesson)),
  playToStep: lazyModule(() => import('./page/play-to-step.ts').then((module) => module.playToStep)),
  lessonEditorAction: {
    label: () => translate('slides')('fromEditor'),
    run: ({ play }) => play((key) => (navigate({ dialog: null }), void presentLesson(key))),
  },
};
