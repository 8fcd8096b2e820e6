import type { Action, Block } from '../../../../app/guide/document/model.ts';
import type { Diagnosis } from '../../../../app/guide/status/diagnosis/diagnoser.ts';
import type { StatusFacts } from '../../../../app/guide/status/facts.ts';
import type { Language } from '../../../../app/i18n/index.ts';
import type { Cluster } from '../../../../diagnosis/cluster.ts';
import type { Mistake, Side } from '../../../../diagnosis/model.ts';
import type { AppReview, Verdict } from '../../logic/types.ts';
import type { Run } from '../editor/last-run.ts';

/** What the verdict is based on. */
export interface Evidence {
  readonly run: Run;
  readonly facts: StatusFacts;
  /** Undefined until it has been made. */
  readonly diagnosis: Diagnosis | undefined;
  readonly cluster: Cluster;
  readonly review: AppReview;
  /** The run's own verdict, until the user changes the cluster. */
  readonly verdict: Verdict | undefined;
  readonly language: Language;
}

/** One thing that the verdict says. All text is translated, and `text` may have `code`. */
export interface Finding {
  readonly tone: 'bad' | 'wait' | 'ok' | 'done';
  readonly title: string;
  readonly text?: string | undefined;
  /** If it's from the table of mistakes, `text` marks where the places go. */
  readonly mistake?: Mistake;
  readonly assumption?: string | undefined;
  /** Kubernetes' or a program's own message. */
  readonly detail?: string | undefined;
  /** The first is where the mistake is. Any other is what it disagrees with. */
  readonly places?: readonly Side[];
  readonly actions?: readonly Action[];
  /** The commands and views that show more. */
  readonly offers?: readonly Block[];
  /** The key of the object whose problem this finding explains: a Service without endpoints, or a failed Job. */
  readonly explains?: string;
}

const TONES: readonly Finding['tone'][] = ['bad', 'wait', 'ok', 'done'];

export const bySeverity = (a: Finding, b: Finding): number => TONES.indexOf(a.tone) - TONES.indexOf(b.tone);

export const isProblem = ({ tone }: Finding): boolean => tone === 'bad' || tone === 'wait';
