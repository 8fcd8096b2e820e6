import type { EditorState, Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { useEffect, useState } from 'react';
import { useTexts } from '../../../../app/i18n/index.ts';
import { placeIn } from '../../../../app/panels/editor/assist.ts';
import type { FieldPlace } from '../../../../app/panels/editor/place.ts';
import { store } from '../../../../app/state/index.ts';

/** Reports the field on the line that the mouse or the cursor last moved to. */
export function reportPlace(onPlace: (place: FieldPlace | undefined) => void): Extension {
  let hovered: Element | null = null;
  const report = (state: EditorState, offset: number): void => onPlace(placeIn(state, state.doc.lineAt(offset).to));
  const hover = (view: EditorView, line: Element | null): void => {
    if (line === hovered) return;
    hovered = line;
    if (line || view.hasFocus) report(view.state, line ? view.posAtDOM(line) : view.state.selection.main.head);
    else onPlace(undefined);
  };
  return [
    EditorView.domEventObservers({
      mousemove: ({ target }, view) => hover(view, (target as Element).closest('.cm-line')),
      mouseleave: (_event, view) => hover(view, null),
    }),
    EditorView.updateListener.of(({ state, selectionSet, docChanged }) => {
      if (selectionSet) report(state, state.selection.main.head);
      // A rewind can remove the field.
      else if (docChanged) onPlace(undefined);
    }),
  ];
}

/** The first sentence about a field in the API's schema, which is in English. */
function useDescription(place: FieldPlace | undefined): string {
  const question = place ? [place.apiVersion, place.kind, ...place.path, place.key].join('\n') : '';
  const [answer, setAnswer] = useState({ question: '', text: '' });
  useEffect(() => {
    if (question === '') return;
    const [apiVersion = '', kind = '', ...path] = question.split('\n');
    store()
      .session.ask({ about: 'schema', apiVersion, kind, path })
      .then(({ description }) => setAnswer({ question, text: description.split(/(?<=\.)\s+(?=[A-Z])/)[0]! }))
      .catch(() => undefined);
  }, [question]);
  return answer.question === question ? answer.text : '';
}

/** One line about the field under the cursor or the mouse. */
export function FieldHelp({ place }: { readonly place: FieldPlace | undefined }) {
  const { t } = useTexts('goal');
  const description = useDescription(place);
  const texts = new Map<string, string>(Object.entries(useTexts('fieldHelp').t('fields', { returnObjects: true })));
  const parent = place?.path.at(-1) ?? 'root';
  // The key of a label or a ConfigMap has no description, and may look like a field.
  const name = /^(data|stringData|labels|matchLabels|nodeSelector)$/.test(parent) ? parent : place?.key;
  const help =
    [`${place?.kind}/${name}`, `${parent}/${name}`, `${name}`].map((key) => texts.get(key)).find(Boolean) ??
    description;
  return (
    <p className="goal-manifest__help" title={help}>
      {help === '' ? (
        <>
          {t('manifest.help')} <span className="goal-manifest__keys">{t('manifest.keys')}</span>
        </>
      ) : (
        <>
          <code>{name}</code>: {help}
        </>
      )}
    </p>
  );
}
