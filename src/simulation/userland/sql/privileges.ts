import type { SqlSurroundings } from './functions.ts';
import { SqlError } from './syntax.ts';

/**
 * The object is `*.*` for the server, `shop.*` for a database, `shop.users` for a table, `shop/public` for a schema, or
 * `shop+` for a database's future tables. For `MEMBER`, it's a role.
 */
export type Grant = readonly [user: string, privilege: string, object: string];

export const allPrivileges = 'SELECT,INSERT,UPDATE,DELETE,TRUNCATE,CREATE,DROP,ALTER,INDEX,CREATE USER'.split(',');
/** The privileges of MySQL that PostgreSQL gives only to an object's owner. */
const OWNED = /^(DROP|ALTER|INDEX|GRANT)$/;

/** Who may do what. Differs: SQL privileges on columns, sequences, functions and connections aren't checked. */
export class Privileges {
  grants: readonly Grant[];
  private readonly now: SqlSurroundings;

  constructor(grants: readonly Grant[], surroundings: SqlSurroundings) {
    this.grants = grants;
    this.now = surroundings;
  }

  /** Throws SqlError unless the session's user has the privilege. */
  require(wanted: string, object: string): void {
    const { user, isMysql, isAdministrator, skipsChecks } = this.now;
    const privilege = isMysql ? wanted : wanted.replace(OWNED, 'OWNER').replace(' USER', 'ROLE');
    const roles = new Set([user, 'public']);
    for (const role of roles)
      for (const [who, what, on] of this.grants) if (who === role && what === 'MEMBER') roles.add(on);
    const scopes = [object, ...(isMysql ? [`${object.split('.')[0]}.*`, '*.*'] : [])];
    const allows = ([who, what, on]: Grant): boolean =>
      what === 'SUPERUSER' ? who === user : roles.has(who) && what === privilege && scopes.includes(on);
    if (skipsChecks || isAdministrator || this.grants.some(allows)) return;
    const [, database, mark, name] = /^([^./+]*)(.?)(.*)$/s.exec(object)!;
    const [type, title] = mark === '/' ? ['schema', name] : name === '*' ? ['database', database] : ['table', name];
    throw new SqlError('denied', [privilege, title, type, user]);
  }

  set(user: string, privileges: readonly string[], object: string, isGranted = true): void {
    this.forget(([who, what, on]) => who === user && on === object && privileges.includes(what));
    if (isGranted && !this.now.skipsChecks)
      this.grants = [...this.grants, ...privileges.map((what) => [user, what, object] as const)];
  }

  forget(matches: (grant: Grant) => boolean): void {
    if (this.grants.some(matches)) this.grants = this.grants.filter((grant) => !matches(grant));
  }

  /** Gives a PostgreSQL object a new owner, who takes over the former owner's privileges. */
  own(user: string, object: string): void {
    const [former] = this.grants.find(([, what, on]) => what === 'OWNER' && on === object) ?? [];
    this.forget(([who, , on]) => who === former && on === object);
    if (!this.now.isMysql) this.set(user, ['OWNER', ...allPrivileges], object);
  }
}
