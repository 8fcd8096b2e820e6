import { parseStatement } from './parse.ts';
import type { Dialect } from './parse-expression.ts';
import { SqlError, type Statement } from './syntax.ts';
import { tokensOf } from './tokens.ts';

/** The starts of statements that may be skipped, because they don't read or change rows. */
const skippable =
  /^(SET|RESET|SHOW|REVOKE|COMMENT|CREATE (UNIQUE INDEX|EXTENSION)|ALTER TABLE(?= .* ADD (CONSTRAINT|PRIMARY|UNIQUE|FOREIGN) )|(ALTER|DROP) (?!TABLE )\w+)\b/;
/** The options of a user that are left out, so that the user is still created. */
const userOptions = /\b(nologin|account\s+(un)?lock|valid\s+until\s+'[^']*')/gi;

/** Like `parseStatement`, but an unsupported change to a setting or the schema is a statement that does nothing. */
export function parseLeniently(sql: string, dialect: Dialect): Statement {
  const words = tokensOf(sql, dialect.isMysql)
    .map(({ text }) => text.toUpperCase())
    .join(' ');
  try {
    return parseStatement(/^(CREATE|ALTER) (USER|ROLE) /.test(words) ? sql.replace(userOptions, '') : sql, dialect);
  } catch (error) {
    const [tag] = skippable.exec(words) ?? [];
    if (!(error instanceof SqlError) || tag === undefined) throw error;
    return { kind: 'nothing', tag: tag.replace('UNIQUE ', '') };
  }
}
