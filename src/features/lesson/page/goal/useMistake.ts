import { useEffect, useState } from 'react';
import { store } from '../../../../app/state/index.ts';
import { getOrInsert } from '../../../../protocol/collections.ts';
import type { FieldsAt } from '../../logic/manifest/field-check.ts';
import { mistakeIn, type Mistake } from '../../logic/manifest/mistakes.ts';

const CHECK_AFTER_MS = 250;

function cachedSchemas(): FieldsAt {
  const answers = new Map<string, ReturnType<FieldsAt>>();
  return (place) => {
    const key = JSON.stringify(place);
    return getOrInsert(answers, key, () =>
      store()
        .session.ask({ about: 'schema', ...place })
        .then(
          ({ fields }) => fields,
          () => (answers.delete(key), []),
        ),
    );
  };
}

export const hasMistake = async (text: string): Promise<boolean> =>
  (await mistakeIn(text, text, cachedSchemas())) !== undefined;

/** The first mistake in a manifest, shortly after the last keystroke. Null if it has none, and undefined until then. */
export function useMistake(text: string, original: string): Mistake | null | undefined {
  const [fieldsAt] = useState(cachedSchemas);
  const [found, setFound] = useState<{ readonly text: string; readonly mistake: Mistake | null }>();
  useEffect(() => {
    let isWanted = true;
    const check = async (): Promise<void> => {
      const mistake = (await mistakeIn(text, original, fieldsAt)) ?? null;
      if (isWanted) setFound({ text, mistake });
    };
    const timer = setTimeout(() => void check(), CHECK_AFTER_MS);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [text, original, fieldsAt]);
  return found?.text === text ? found.mistake : undefined;
}
