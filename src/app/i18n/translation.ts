/** The forms for one and for several things, which Korean never needs. */
type ByNumber = `${string}_${'one' | 'many'}`;

type Translated<Text> = Text extends string ? string : Translation<Text>;

/** The same keys as the English text, so a missing or misspelled key in a translation doesn't compile. */
export type Translation<Texts> = Texts extends readonly unknown[]
  ? { readonly [Index in keyof Texts]: Translated<Texts[Index]> }
  : { readonly [Key in keyof Texts as Exclude<Key, ByNumber>]: Translated<Texts[Key]> } & {
      readonly [Key in keyof Texts as Extract<Key, ByNumber>]?: string;
    };
