import { EditorView } from '@codemirror/view';
import { useEffect, useMemo, useState, type RefObject } from 'react';
import { translate, useTexts } from '../../../../app/i18n/index.ts';
import type { useManifest } from '../../../../app/panels/editor/useManifest.ts';
import type { EditorProblem } from '../../../../app/panels/editor/YamlEditor.tsx';
import type { Draft } from '../../logic/manifest/draft.ts';
import { refusalOf } from '../../logic/manifest/refusal.ts';
import { showNote } from './line-note.ts';
import type { RefusalProps } from './Refusal.tsx';
import { useMistake } from './useMistake.ts';

interface Feedback {
  readonly underlined: readonly EditorProblem[];
  readonly refusal: RefusalProps | undefined;
}

/**
 * Underlines the first mistake as the learner types. Once Apply has failed, the editor in `box` explains each mistake
 * on its line, until none is left.
 */
export function useFeedback(
  box: RefObject<HTMLElement | null>,
  { text, base }: Pick<Draft, 'text' | 'base'>,
  { outcome, problems, isAnswered, busy, slip }: ReturnType<typeof useManifest>,
): Feedback {
  const { t } = useTexts('goal');
  const found = useMistake(text, base);
  const stderr = isAnswered && !busy && outcome?.exitCode ? outcome.stderr : undefined;
  const refused =
    found === null && stderr ? refusalOf(problems[0] ?? { message: stderr, from: 0, to: 0 }, text) : undefined;
  // The API server accepts these, so they can't wait for Apply to fail.
  const isAccepted = found?.reason === 'duplicate' || found?.reason === 'milli';
  // What is still missing from the starting text is the task, and not a mistake.
  const mistake = stderr || isAccepted || text !== base ? (found ?? refused) : undefined;
  const [isExplaining, setExplaining] = useState(false);
  const explains = stderr !== undefined || isAccepted || (isExplaining && found !== null);
  if (explains !== isExplaining) setExplaining(explains);
  const { from = 0, to = 0, fix } = mistake ?? {};
  const suggestion = refused && slip && translate('panels')('manifest.slip', { ...slip });
  const explanation = mistake
    ? t(`mistakes.${mistake.reason}`, { name: '', parent: '', detail: '', count: 0, ...mistake.params })
    : '';
  const sentence = suggestion ?? explanation;
  const isChecked = found !== undefined;
  useEffect(() => {
    const view = EditorView.findFromDOM(box.current!);
    if (view && isChecked) showNote(view, from, explains ? sentence : '');
  }, [box, isChecked, explains, from, sentence]);
  useEffect(() => {
    // On a phone, the note needs the room that the editor gets with the focus.
    if (stderr && box.current!.closest('.shell--phone')) EditorView.findFromDOM(box.current!)?.focus();
  }, [box, stderr]);
  const underlined = useMemo(() => {
    const end = Math.min(to, `${text}\n`.indexOf('\n', from));
    // An error about a whole object has its first line.
    return from > 0 ? [{ from, to: end, message: sentence.replaceAll('`', '') }] : [];
  }, [text, from, to, sentence]);
  const onFix = (): void => {
    const view = EditorView.findFromDOM(box.current!)!;
    view.dispatch({ changes: fix!, selection: { anchor: fix![0]!.from + fix![0]!.insert.length } });
    if (!matchMedia('(pointer: coarse)').matches) view.focus();
  };
  return { underlined, refusal: explains && mistake ? { sentence, stderr, onFix: fix && onFix } : undefined };
}
