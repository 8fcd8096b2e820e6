import type { Extension } from '@codemirror/state';
import { Decoration, EditorView, ViewPlugin } from '@codemirror/view';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Action } from '../../../../app/guide/document/model.ts';
import { translate, useTexts } from '../../../../app/i18n/index.ts';
import { foldRanges } from '../../../../app/panels/editor/folds.ts';
import { lineWrapping } from '../../../../app/panels/editor/line-wrapping.ts';
import { completion } from '../../../../app/panels/editor/assist.ts';
import { indentedPaste } from '../../../../app/panels/editor/indentation.ts';
import type { FieldPlace } from '../../../../app/panels/editor/place.ts';
import { useManifest } from '../../../../app/panels/editor/useManifest.ts';
import { YamlEditor } from '../../../../app/panels/editor/YamlEditor.tsx';
import { store } from '../../../../app/state/index.ts';
import { watchSize } from '../../../../app/ui/watch-size.ts';
import { applySummary } from '../../logic/manifest/apply-summary.ts';
import { editedLines } from '../../logic/manifest/edited-lines.ts';
import type { GoalManifest } from '../../logic/schema.ts';
import type { Player } from '../player/player.ts';
import { Examples } from './Examples.tsx';
import { FieldHelp, reportPlace } from './FieldHelp.tsx';
import { foldedRanges } from './folded-lines.ts';
import { lineNote } from './line-note.ts';
import { Refusal } from './Refusal.tsx';
import { SolutionCommands, SolutionLink } from './Solution.tsx';
import { useSolution } from './useSolution.ts';
import { useFeedback } from './useFeedback.ts';
import { useGoalDraft } from './useGoalDraft.ts';

interface GoalEditorProps {
  readonly player: Player;
  readonly manifest: GoalManifest;
  readonly hint: Action | undefined;
  readonly showsSolution: boolean;
}

const changedLine = Decoration.line({ class: 'cm-changedLine' });

/** When the editor's size changes, the cursor stays in sight, or else the first of the fields, or the object's content. */
const subjectInSight = (fields: readonly string[] = ['data', 'spec']): Extension =>
  ViewPlugin.define((view) => {
    const scroll = (): void => {
      const { doc, selection } = view.state;
      const places = fields.map((field) => doc.toString().search(new RegExp(`^[ -]*${field.split('.').at(-1)}:`, 'm')));
      const first = places.find((at) => at >= 0) ?? 0;
      const { head } = selection.main;
      // `scrollIntoView` would scroll the guide too.
      const { top, height } = view.lineBlockAt(head || first);
      const above = (view.scrollDOM.clientHeight - height) * (head ? 0.5 : 0.34);
      view.scrollDOM.scrollTop = view.documentPadding.top + top - above + (above % view.defaultLineHeight);
    };
    return {
      // A file's text arrives after the editor has opened.
      update: ({ docChanged, startState }) =>
        void (docChanged && startState.doc.length === 0 && requestAnimationFrame(scroll)),
      destroy: watchSize(view.dom, () => queueMicrotask(scroll)),
    };
  });

function extensionsOf(
  { fields }: GoalManifest,
  original: () => string,
  onPlace: (place: FieldPlace | undefined) => void,
): Extension {
  return [
    completion,
    indentedPaste,
    lineNote,
    lineWrapping,
    subjectInSight(fields),
    foldRanges(
      (text) => foldedRanges(text, fields, original()),
      (count) => translate('goal')('manifest.folded', { count }),
    ),
    EditorView.decorations.compute(['doc'], ({ doc }) => {
      const edited = editedLines(doc.toString(), original());
      return Decoration.set(
        edited.flatMap((isEdited, at) => (isEdited ? changedLine.range(doc.line(at + 1).from) : [])),
      );
    }),
    reportPlace(onPlace),
  ];
}

/** Tells the player that Apply failed, so that it neither waits for an effect nor reports on the unchanged cluster. */
function useRefusal(player: Player, hasFailed: boolean, isPending: boolean): void {
  useEffect(() => void (hasFailed && player.endEffect()), [player, hasFailed]);
  useEffect(() => {
    player.state.setState({ isRefused: hasFailed && isPending });
    return () => player.state.setState({ isRefused: false });
  }, [player, hasFailed, isPending]);
}

/** Gives the player the action for the guide's Apply button. */
function useApplyButton(player: Player, isPending: boolean, apply: () => void): void {
  const onApply = useEffectEvent(apply);
  useEffect(() => {
    player.state.setState({ apply: isPending ? () => onApply() : undefined });
    return () => player.state.setState({ apply: undefined });
  }, [player, isPending]);
}

interface UndoLinkProps {
  readonly player: Player;
  readonly kind: 'rewind' | 'reset';
  readonly onClick: () => void;
}

/** A goal that can't be met anymore has its own Rewind button, under the reason. */
function UndoLink({ player, kind, onClick }: UndoLinkProps) {
  const { t } = useTexts('goal');
  const isBroken = useStore(player.state, ({ feedback }) => feedback?.kind === 'broken');
  if (kind === 'rewind' && isBroken) return null;
  return (
    <button type="button" className="link" title={t(`manifest.${kind}s`)} onClick={onClick}>
      {t(`manifest.${kind}`)}
    </button>
  );
}

/** A goal's manifest in the guide. */
export function GoalEditor({ player, manifest, hint, showsSolution }: GoalEditorProps) {
  const { t } = useTexts('goal');
  const { draft, text, base, conflicts, drift, isPending } = useGoalDraft(player, manifest);
  const kubectl = useManifest(text);
  const { run, outcome } = kubectl;
  const [place, setPlace] = useState<FieldPlace>();
  const [extensions] = useState(() => extensionsOf(manifest, () => draft.original, setPlace));
  const [isReported, setReported] = useState(false);
  const box = useRef<HTMLDivElement>(null);
  const apply = (): void => void draft.apply(run).then(() => setReported(true));
  useApplyButton(player, isPending, apply);
  useEffect(() => setReported(false), [place]);
  const { underlined, refusal } = useFeedback(box, { text, base }, kubectl);
  const solution = useSolution(player, showsSolution);
  useRefusal(player, !kubectl.busy && !!outcome?.exitCode, isPending);
  const undo = !isPending && player.visits.at(-1)!.acted ? 'rewind' : 'reset';
  const reset = async (): Promise<void> => {
    kubectl.forget();
    // Outside the editor, Ctrl+Z would undo a command instead of bringing the text back.
    if (!matchMedia('(pointer: coarse)').matches) EditorView.findFromDOM(box.current!)?.focus();
    await (undo === 'rewind' ? player.rewindTo(player.visits.length - 1) : draft.reset());
  };
  const edit = (next: string): void => {
    // The editor also reports the text that it was given.
    if (next !== draft.state.getState().text)
      player.state.setState({ watched: undefined, editedAfter: store().session.file.commands.length });
    draft.edit(next);
  };
  const overwritten = [...new Set([...conflicts, ...drift])];
  return (
    <div ref={box} className="goal-manifest__box">
      <p className="goal-manifest__bar">
        <strong>{manifest.file ?? t('manifest.title')}</strong>
        {hint && (
          <button type="button" className="link" onClick={hint.run}>
            {hint.label}
          </button>
        )}
        <SolutionLink isShown={showsSolution} solution={solution} editor={box} onUse={edit} />
        <Examples player={player} beside={box} />
        <UndoLink player={player} kind={undo} onClick={() => void reset()} />
      </p>
      <YamlEditor
        label={t('manifest.label')}
        text={text}
        problems={underlined}
        onChange={edit}
        onSubmit={apply}
        extensions={extensions}
      />
      {overwritten.length > 0 && (
        <p className="card--well tone--wait guide__feedback" role="alert">
          {t(conflicts.length > 0 ? 'manifest.conflict' : 'manifest.drift', { names: overwritten.join(', ') })}
        </p>
      )}
      {refusal ? (
        <Refusal {...refusal} />
      ) : isReported && undo === 'rewind' && outcome?.exitCode === 0 ? (
        <p className="goal-manifest__help" role="status" title={outcome.stdout.trim()}>
          <samp>{applySummary(outcome.stdout)}</samp>
        </p>
      ) : (
        <FieldHelp place={place} />
      )}
      {solution !== undefined && <SolutionCommands solution={solution} actions={player.solution} />}
    </div>
  );
}
