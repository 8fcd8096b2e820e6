import type { Feature } from '../app/feature-api/feature.ts';
import { classroomFeature } from './classroom/feature.ts';
import { drillFeature } from './drill/feature.ts';
import { experimentsFeature } from './experiments/feature.ts';
import { homeworkFeature } from './homework/feature.ts';
import { importFeature } from './import/feature.ts';
import { lessonFeature } from './lesson/feature.ts';
import { recallFeature } from './recall/feature.ts';
import { rolesFeature } from './roles/feature.ts';
import { shareFeature } from './share/feature.ts';
import { slidesFeature } from './slides/feature.ts';
import { stormFeature } from './storm/feature.ts';
import { storyFeature } from './story/feature.ts';
import { teachFeature } from './teach/feature.ts';

/**
 * The page's features. Each comes after those that it depends on. The order also decides where their entries go in
 * the menus, and which of several open sources the guide shows.
 */
export const features: readonly Feature[] = [
  storyFeature,
  lessonFeature,
  shareFeature,
  homeworkFeature,
  slidesFeature,
  recallFeature,
  importFeature,
  drillFeature,
  classroomFeature,
  teachFeature,
  stormFeature,
  rolesFeature,
  experimentsFeature,
];
