import type { LessonLanguage } from './lesson.ts';

/** A short answer to a common question, in one language. docs/COURSE.md describes the files in `answers/`. */
export interface Answer {
  readonly id: string;
  readonly question: string;
  /** One paragraph of Markdown. */
  readonly text: string;
  readonly asks: readonly string[];
  /** Where it can be seen: a lesson's step, or a whole scenario. Undefined if Kubeglass can't show it. */
  readonly show?: { readonly lesson: string; readonly step?: string | undefined } | undefined;
  /** The page on kubernetes.io that says more. */
  readonly docs: string;
}

/** The answers that belong to one chapter of the course. */
export interface Topic {
  readonly chapter: 'architecture' | 'workloads' | 'scheduling' | 'networking' | 'configuration' | 'operations';
  readonly answers: readonly Readonly<Record<LessonLanguage, Answer>>[];
}

/** A lesson's step as plain text, for the search. */
export interface StepWords {
  readonly lesson: string;
  readonly id: string;
  readonly title: string;
  readonly text: string;
}

/** Whether a lesson's ID is that of a scenario, which is a small lesson that only an answer opens. */
export const isScenario = (id: string): boolean => /^demo-[a-z-]+$/.test(id);
