/** The same keys as the English text, so a missing or misspelled key in a translation doesn't compile. */
export type Translation<Texts> = {
  readonly [Key in keyof Texts]: Texts[Key] extends string ? string : Translation<Texts[Key]>;
};
