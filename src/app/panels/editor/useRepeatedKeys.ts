import type { Text } from '@codemirror/state';
import { useEffect, useMemo, useState } from 'react';
import { splitDocuments } from '../../../yaml/index.ts';
import { type RepeatedKey, repeatedKeysIn } from '../../../yaml/repeated-keys.ts';
import { type Translate, useTexts } from '../../i18n/index.ts';
import type { EditorProblem } from './YamlEditor.tsx';

/** A longer text is parsed only when the user stops typing. In characters. */
const MAX_PARSED_PER_KEY = 20_000;
const TYPING_MS = 500;
const MAX_PER_DOCUMENT = 100;

/** The repeats in the documents of the last text, so that only an edited document is parsed again. */
let known = new Map<string, RepeatedKey[]>();

function* marksIn(doc: Text, yamlParts: RegExp, t: Translate<'panels'>): Generator<EditorProblem> {
  const before = known;
  known = new Map();
  for (const part of doc.toString().matchAll(yamlParts))
    for (const { text, firstLine } of splitDocuments(part[0])) {
      known.set(text, before.get(text) ?? repeatedKeysIn(text).slice(0, MAX_PER_DOCUMENT));
      for (const { steps, discarded, kept } of known.get(text)!) {
        const offset = doc.line(doc.lineAt(part.index).number + firstLine - 1).from;
        const keys = [discarded, kept].map(([{ start, end }]) => ({ from: offset + start, to: offset + end }));
        const [first, last] = keys.map(({ from }) => doc.lineAt(from).number);
        const message = t('repeatedKey', { name: steps.at(-1)!, first: first!, last: last! });
        yield* keys.map((key) => ({ ...key, message, isWarning: true }));
      }
    }
}

/** Marks both places of each repeated key in the matches of `yamlParts`. Returns undefined if there are none. */
export function useRepeatedKeys(doc: Text, yamlParts: RegExp | null): readonly EditorProblem[] | undefined {
  const { t } = useTexts('panels');
  const [settled, setSettled] = useState<Text>();
  useEffect(() => {
    const timer = doc.length > MAX_PARSED_PER_KEY ? setTimeout(() => setSettled(doc), TYPING_MS) : undefined;
    return () => clearTimeout(timer);
  }, [doc]);
  const isDue = doc.length <= MAX_PARSED_PER_KEY || doc === settled;
  return useMemo(() => {
    const marks = isDue && yamlParts ? [...marksIn(doc, yamlParts, t)] : [];
    return marks.length > 0 ? marks : undefined;
  }, [doc, isDue, yamlParts, t]);
}
