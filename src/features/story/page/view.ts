import type { GuideSourceProps } from '../../../app/feature-api/feature.ts';
import { lazy } from '../../../app/ui/lazy.tsx';

export const OpenStory = lazy<GuideSourceProps>(() => import('./Story.tsx').then((module) => module.OpenStory));
