/**
 * The file at an Internet address. `note` says that a built-in file was used instead. `error` says what went wrong and
 * what to do, and `status` is the HTTP status if the server returned one.
 */
export type Download =
  { readonly text: string; readonly note?: string } | { readonly error: string; readonly status?: number };
