import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useTexts } from '../../i18n/index.ts';
import type { EditorProblem } from '../../panels/editor/YamlEditor.tsx';
import type { ScenarioReading } from '../../../protocol/scenarios/scenario-text.ts';
import { Draft } from '../../state/storage/draft.ts';
import { store } from '../../state/index.ts';
import { change, read, type Path } from './scenario-text.ts';

/** The text of the cluster editor. It outlives the dialog. */
export const scenarioDraft = new Draft(
  'kubeglass.scenario',
  '',
  (notice) => store().tell(notice),
  'kubeglass-cluster.yaml',
);

const write = (text: string): void => scenarioDraft.edit(text);
const set = (path: Path, value: unknown): void => write(change(scenarioDraft.text, path, value));

export interface Scenario extends ScenarioReading {
  readonly text: string;
  readonly write: (text: string) => void;
  /** Sets a field, or removes it if the value is undefined. */
  readonly set: (path: Path, value: unknown) => void;
  /** Returns the error for the field at a path (`nodes[0].cpu`) or for one of its children. */
  readonly problemAt: (field: string) => string | undefined;
  readonly problems: readonly EditorProblem[];
}

/** The scenario state shared by the form and the YAML editor. `begin` supplies the text if there's no saved draft. */
export function useScenario(begin: () => string, seed: string): Scenario {
  const { t } = useTexts('notices');
  // Before the first render, so that the form never shows an empty cluster.
  useState(() => scenarioDraft.isWork || scenarioDraft.replace(begin(), 'example'));
  const text = useStore(scenarioDraft.state, (state) => state.text);
  const reading = useMemo(() => read(text, seed), [text, seed]);
  const { refusal, broken, at, unknown } = reading;
  const message = refusal === undefined ? broken : t(`problem.${refusal.code}`, { limit: refusal.limit ?? '' });
  const problems = useMemo(
    () =>
      message === undefined || at === undefined
        ? (unknown ?? []).map(({ field, ...place }) => ({ ...place, message: `${field}: ${t('problem.unknown')}` }))
        : [{ ...at, message: refusal === undefined ? message : `${refusal.field}: ${message}` }],
    [message, at, refusal, unknown, t],
  );
  const problemAt = (field: string): string | undefined =>
    refusal !== undefined &&
    (refusal.field === field || refusal.field.startsWith(`${field}.`) || refusal.field.startsWith(`${field}[`))
      ? message
      : undefined;
  return { ...reading, text, write, set, problemAt, problems };
}
