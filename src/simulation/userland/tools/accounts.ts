import type { World } from '../shell/world.ts';

type Table = 'passwd' | 'group';
/** For a machine without account files. */
const OWN_ID = '1000';

/** Returns the rows of /etc/passwd or /etc/group, each starting with a name, a password and an ID. */
export function accountsIn({ files, user }: World, table: Table): readonly (readonly string[])[] {
  const text = files.read(`/etc/${table}`) ?? `root:x:0:0\n${user}:x:${OWN_ID}:${OWN_ID}`;
  return text.split('\n').flatMap((line) => (line === '' ? [] : [line.split(':')]));
}

export const nameOf = (world: World, table: Table, id: number): string | undefined =>
  accountsIn(world, table).find((row) => row[2] === String(id))?.[0];

/** Resolves a name or a number. Returns undefined for an unknown name. */
export function idOf(world: World, table: Table, name: string): number | undefined {
  const id = accountsIn(world, table).find((row) => row[0] === name)?.[2] ?? name;
  return /^\d+$/.test(id) ? Number(id) : undefined;
}
