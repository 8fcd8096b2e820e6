// Results can be had again by running the experiments, so they are the tab's state and not part of a backup.
import { keep, kept } from '../../../app/state/storage/local-storage.ts';
import type { ExperimentId, Result } from './experiments.ts';

export interface Results {
  /** The `situationOf` that the results belong to. */
  readonly situation: string;
  readonly results: Readonly<Partial<Record<ExperimentId, Result>>>;
}

/** Increase this when a `Result` or the meaning of its `why` changes. */
const FORMAT = 1;
const NONE: Results = { situation: '', results: {} };

export function saveResults({ situation, results }: Results): void {
  keep('kubeglass.experiments', JSON.stringify({ format: FORMAT, situation, results }), 'tab');
}

/** The results from before this tab was reloaded. There are none if they can't be read. */
export function savedResults(): Results {
  try {
    const { format, situation, results } = JSON.parse(kept('kubeglass.experiments', 'tab') ?? '') as Results & {
      readonly format: unknown;
    };
    const isValid = format === FORMAT && Object.values(results).every(({ why }) => typeof why === 'string');
    return isValid ? { situation, results } : NONE;
  } catch {
    return NONE;
  }
}
