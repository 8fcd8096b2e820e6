/** A page of the manual, as scripts/manual builds it from a Markdown file. */
export interface ManualPage {
  /** The start of the page's URL fragment. A heading's fragment is `ID/ANCHOR`, which is also its element's ID. */
  readonly id: string;
  /** The Markdown file, as a path from the repository's root. */
  readonly file: string;
  readonly title: string;
  /** The heading that lists the page in the contents. It's empty for the contents, which come first. */
  readonly part: string;
  readonly html: string;
}

export interface Manual {
  /** The HTML around the open page: the top bar, the search field, the contents and an empty `<main>`. */
  readonly frame: string;
  readonly pages: readonly ManualPage[];
}
