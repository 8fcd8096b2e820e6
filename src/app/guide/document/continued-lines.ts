/** Quotes, a here-document, a comment or an escape, which all stay as they are, or else a line continuation. */
const TOKEN = /'[^']*'|"(?:\\.|[^"\\])*"|<<.*|#[^\n]*|\\.|( \\\n *)/gs;

/** Joins a command's continued lines. The guide wraps it to fit, so only some of its lines would end in a backslash. */
export const joinContinuedLines = (command: string): string =>
  command.replace(TOKEN, (token, continuation?: string) => (continuation ? ' ' : token));
