/**
 * Fills in English text without i18next, for commands. A key is a path with dots. As in i18next, `context` selects
 * `KEY_CONTEXT`, and `count` selects `KEY_one` or `KEY_other`. Throws if there is no such text.
 */
export const sayerOf =
  (texts: object) =>
  (key: string, values: Readonly<Record<string, string | number | undefined>> = {}): string => {
    const find = (path: string): unknown =>
      path.split('.').reduce<unknown>((parent, step) => (parent as Record<string, unknown>)[step], texts);
    const text = [`${key}_${values['context']}`, key]
      .map((stem) => find(stem) ?? find(`${stem}_${values['count'] === 1 ? 'one' : 'other'}`))
      .find((one) => one !== undefined);
    return (text as string).replace(/\{\{(\w+)\}\}/g, (_, name: string) => String(values[name]));
  };
