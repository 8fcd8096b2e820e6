/**
 * The same keys as the English text, so a missing or misspelled key in a translation doesn't compile. Korean has no
 * singular form, so it has only the `_other` text of a count.
 */
export type Translation<Texts> = Texts extends string
  ? string
  : Texts extends readonly unknown[]
    ? { readonly [At in keyof Texts]: Translation<Texts[At]> }
    : { readonly [Key in keyof Texts as Exclude<Key, `${string}_one`>]: Translation<Texts[Key]> };
