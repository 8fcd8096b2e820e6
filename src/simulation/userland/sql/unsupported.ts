/** The tokens that begin a feature, and its name in the error message. */
export type Feature = readonly [tokens: readonly string[], name: string];

const keywords = (text: string): Feature => [text.split(' '), text.toUpperCase()];
const operator = (text: string): Feature => [[...text], `the ${text} operator`];

/** Valid SQL that can follow a value, where a word would otherwise be read as an alias. */
export const unsupportedOperators: readonly Feature[] = [
  [['over'], 'OVER'],
  [['filter', '('], 'FILTER'],
  [['<=>'], 'the <=> operator'],
  ...['!~', '~', '^', '&', '|', '<<', '>>', '->', '@>'].map(operator),
  ...['regexp', 'rlike', 'similar to', 'div', 'mod', 'xor', 'at time zone', 'within group'].map(keywords),
  ...['is distinct from', 'is not distinct from', 'intersect', 'except'].map(keywords),
];

/** Valid SQL that the parser stops at. It's reported as unsupported, not as a syntax error. */
export const unsupportedSyntax: readonly Feature[] = [
  ...unsupportedOperators,
  [['['], 'ARRAY'],
  ...['union', 'natural', 'using', 'window', 'collate', 'escape', 'returning', 'fetch'].map(keywords),
  ...['nulls first', 'nulls last', 'for update', 'for share', 'with rollup'].map(keywords),
];

/** Settings that dump files change, and that make no difference to anything Kubeglass supports. */
const harmlessSettings = new Set(
  `names character_set_client character_set_results client_encoding client_min_messages check_function_bodies
  default_table_access_method default_tablespace foreign_key_checks idle_in_transaction_session_timeout lock_timeout
  row_security statement_timeout transaction_timeout unique_checks xmloption`.split(/\s+/),
);

export const isHarmlessSetting = (name: string): boolean => harmlessSettings.has(name.toLowerCase());

/** Whether a table or a function has the name of one of the server's own, so that "does not exist" would mislead. */
export const isSystemName = (name: string): boolean =>
  /^(pg_|inet_|(information_schema|performance_schema|sys)\.)/i.test(name);
