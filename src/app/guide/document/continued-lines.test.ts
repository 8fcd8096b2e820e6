import { expect, test } from 'vitest';
import { joinContinuedLines } from './continued-lines.ts';

test('continued lines are joined, and separate commands are not', () => {
  expect(joinContinuedLines("a 'b' \\\n  c \\\n  d\ne")).toBe("a 'b' c d\ne");
});

test.each(["a 'b \\\n  c'", 'a "b \\\n  c"', "cat <<'E'\na \\\n  b\nE", '# a \\\nb', 'a \\\\\nb'])(
  '%j stays as it is',
  (command) => expect(joinContinuedLines(command)).toBe(command),
);
