import { exists } from '../shell/world.ts';
import type { ToolCall } from './call.ts';
import { optionsOf } from './options.ts';

const LETTERS = ['r', 'w', 'x'];
const PARTS = ['u', 'g', 'o'];
const SYMBOLIC = /^([ugoa]*)([-+=])([rwxXst]*)$/;

/** `chmod 600 FILE` and `chmod u+x FILE`. `chown` and `chgrp` only check that the file exists. */
export function chmod(call: ToolCall): number {
  const { words, err, files, world } = call;
  const isMode = (word: string): boolean => SYMBOLIC.test(word) && word !== '-R' && word !== '-';
  const said = words.slice(1).find(isMode);
  const { rest } = optionsOf(words.filter((word) => word !== said));
  const [how, names] = said === undefined ? [rest[0] ?? '', rest.slice(1)] : [said, rest];
  let code = 0;
  for (const name of names) {
    const path = call.path(name);
    if (!exists(files, path)) {
      err(`${words[0]}: ${world.isGnu ? `cannot access '${name}'` : name}: No such file or directory\n`);
      code = 1;
    } else if (words[0].endsWith('chmod')) world.setMode?.(path, changed(world.modeOf(path), how));
  }
  return code;
}

/** Applies `600` or `u+x` to a mode such as `rw-r--r--`. */
function changed(mode: string, how: string): string {
  if (/^[0-7]{3,4}$/.test(how))
    return [...how.slice(-3)]
      .map((digit) => LETTERS.map((letter, i) => (Number(digit) & (4 >> i) ? letter : '-')).join(''))
      .join('');
  const [, who = '', sign = '', letters = ''] = SYMBOLIC.exec(how) ?? [];
  return [...mode]
    .map((before, i) => {
      const isMeant = who === '' || who.includes('a') || who.includes(PARTS[Math.trunc(i / 3)]);
      const letter = LETTERS[i % 3];
      if (!isMeant) return before;
      if (letters.includes(letter)) return sign === '-' ? '-' : letter;
      return sign === '=' ? '-' : before;
    })
    .join('');
}
