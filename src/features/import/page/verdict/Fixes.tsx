import { useEffect } from 'react';
import { useStore } from 'zustand';
import { compact } from '../../../../app/guide/document/model.ts';
import { sayIn } from '../../../../app/guide/status/diagnosis/page-cluster.ts';
import { type Translate, useLanguage, useTexts } from '../../../../app/i18n/index.ts';
import { store } from '../../../../app/state/index.ts';
import { Button, Glyph } from '../../../../app/ui/index.ts';
import { type Fix, idOf, type Mistake } from '../../../../diagnosis/model.ts';
import { labelOf } from '../../../../diagnosis/words.ts';
import { locationOf } from '../../logic/check/places.ts';
import { resultText } from '../../logic/check/test-fix.ts';
import { isRendered } from '../../logic/types.ts';
import { outlineOfAll, ownFiles } from '../editor/files.ts';
import { changedLines, fixState, makeFix, undoableIn, undoFix } from '../editor/fixes.ts';
import type { Run } from '../editor/last-run.ts';
import { openRun } from '../editor/run.ts';

/** The pressed button is about to disappear. */
const keepFocus = (): void => document.querySelector<HTMLElement>('.yaml-verdict__body')?.focus();

const TONES = { works: 'ok', partly: 'wait', untested: 'done' } as const;

/** Which lines a fix changes. */
function placeText({ edits }: Fix, { files }: Run, t: Translate<'ownYaml'>): string {
  const places = edits
    .filter((edit) => !('set' in edit) || String(edit.set) !== edit.side.value || edits.length === 1)
    .flatMap(({ side }) => locationOf(outlineOfAll(files), side) ?? [])
    .sort((a, b) => a.line - b.line);
  const lines = new Set(
    places.map(({ path, line }) => (files.length > 1 ? `${path.split('/').at(-1)}:${line}` : line)),
  );
  const [kind, list] = [edits[0]!.side.object?.kind, [...lines].join(', ')];
  // The lines of rendered text aren't those of the user's files.
  if (places.some(({ path }) => isRendered(path))) return compact(kind, places[0]!.template).join(', ');
  return compact(kind, files.length > 1 ? list : t('fix.lines', { count: lines.size, list })).join(', ');
}

/** A mistake's fixes, each with what happened when it ran on a copy. */
export function Fixes({ mistake, run }: { readonly mistake: Mistake; readonly run: Run }) {
  const { t } = useTexts('ownYaml');
  const say = sayIn(useLanguage());
  const state = useStore(fixState);
  if (state.run !== run || !mistake.fixes?.length) return null;
  const tested = state.tested.get(idOf(mistake));
  if (!tested) return !state.isDone && <p className="soft">{t('fix.testing')}</p>;
  return tested.map((one, index) => {
    const [label, tone] = [labelOf(one.fix, say), TONES[one.result.outcome]];
    const isReadOnly = changedLines({ before: run.files, after: one.files }).some(({ path }) => isRendered(path));
    const where = placeText(one.fix, run, t);
    return (
      <div key={index} className={`yaml-verdict__fix tone--${tone}`}>
        {index > 0 && <span>{t('fix.or')}</span>}
        {isReadOnly ? (
          <b>{t('fix.inOriginal', { label })}</b>
        ) : (
          <Button aria-description={where} onClick={() => (makeFix(one), keepFocus())}>
            {label}
          </Button>
        )}
        <span className="soft">{where}</span>
        <p>
          {tone !== 'done' && <Glyph tone={tone} />} {resultText(one.result, mistake, one.fix, say)}
        </p>
      </div>
    );
  });
}

/** The fix that was just made, for as long as it can be taken back. */
export function LastFix() {
  const { t } = useTexts('ownYaml');
  const say = sayIn(useLanguage());
  const last = undoableIn(useStore(fixState), useStore(ownFiles).files);
  useEffect(() => {
    // The page's own Ctrl+Z would undo the import, and leave the text as it is.
    const onKey = (event: KeyboardEvent): void => {
      const isUndo = event.key === 'z' && (event.ctrlKey || event.metaKey) && !event.shiftKey;
      const isTyping = (event.target as Partial<Element>).closest?.(
        'input, textarea, [contenteditable]:not(.own-yaml__file *)',
      );
      const hasActed = store().session.file.commands.length > (openRun()?.commands ?? Infinity);
      if (!isUndo || !last || isTyping || hasActed) return;
      event.preventDefault();
      event.stopPropagation();
      undoFix();
    };
    addEventListener('keydown', onKey, true);
    return () => removeEventListener('keydown', onKey, true);
  }, [last]);
  return (
    last && (
      <p className="yaml-verdict__stale yaml-verdict__made">
        {t('fix.made', { label: labelOf(last.fix, say) })}
        <Button onClick={() => (undoFix(), keepFocus())}>{t('fix.undo')}</Button>
      </p>
    )
  );
}
