import { describe, expect, it } from 'vitest';
import { runScript, runWords } from '../../../../tests/harness/container-script.ts';
import { RandomStream } from '../../engine/index.ts';
import { parseScript } from './parser.ts';
import { SyntaxProblem } from './syntax.ts';

describe('time', () => {
  it('passes while a script sleeps', () => {
    expect(runScript('sleep 1.5; sleep 1m; hostname')).toMatchObject({ code: 0, out: 'web-0\n', seconds: 61.5 });
  });

  it('passes in loops that never sleep', () => {
    expect(runScript('while true; do :; done', { limitS: 20 })).toMatchObject({ code: -1, seconds: 20 });
    expect(runScript('awk "BEGIN{while(1);}"', { limitS: 20 })).toMatchObject({ code: -1, seconds: 20 });
  });

  it('passes for jobs side by side', () => {
    const { out, seconds } = runScript('(sleep 2; echo two) & (sleep 1; echo one) & wait; echo all');
    expect({ out, seconds }).toEqual({ out: 'one\ntwo\nall\n', seconds: 2 });
  });
});

describe('SIGTERM', () => {
  it.each([
    ['is heard at once by who waits', 'trap "echo bye; exit 3" TERM; sleep 1000 & wait', 'bye\n', 3, 5],
    ['waits for what runs in front', 'trap "echo bye; exit 3" TERM; sleep 8; echo never', 'bye\n', 3, 8],
    ['is nothing to a first process without a trap', 'sleep 9; echo done', 'done\n', 0, 9],
    [
      'lets a loop end itself',
      'trap "stop=1" TERM; while [ -z "$stop" ]; do sleep 1; done; echo ended',
      'ended\n',
      0,
      5,
    ],
  ])('%s', (_, script, out, code, seconds) => {
    expect(runScript(script, { terminateAtS: 5 })).toMatchObject({ out, code });
    expect(Math.floor(runScript(script, { terminateAtS: 5 }).seconds)).toBe(seconds);
  });
});

describe('memory', () => {
  it.each([
    ['a variable that doubles', 'x=a; while true; do x=$x$x; done'],
    ['arguments that double', 'set -- a; while true; do set -- "$@" "$@"; done'],
    ['a line that never ends', 'tail /dev/zero'],
    ['an array of awk', 'awk "BEGIN{while(1)a[i++]=1}"'],
  ])('is taken by %s', (_, script) => {
    expect(runScript(script, { limitS: 60 }).memoryBytes).toBeGreaterThan(256 * 1_048_576);
  });

  it('is taken by braces', () => {
    expect(runScript('echo {1..100000000}', { image: 'bash:5', limitS: 60 }).memoryBytes).toBeGreaterThan(
      256 * 1_048_576,
    );
  });

  it('is not taken by functions and shells that call themselves without end', () => {
    expect(runScript('f() { f; }; f').code).toBe(139);
    expect(runScript('echo "sh /tmp/x" > /tmp/x; sh /tmp/x').out).toContain("can't fork");
  });
});

describe('files', () => {
  it('are followed by tail -f, also when they come later', () => {
    const script = '(sleep 3; echo one > /tmp/log; sleep 2; echo two >> /tmp/log) & tail -F /tmp/log';
    expect(runScript(script, { limitS: 10 }).out).toMatch(/one\ntwo\n$/);
  });

  it('run as scripts, by their first line', () => {
    const files = { '/run.sh': '#!/bin/bash\na=(x y); echo ${a[1]} $1\n' };
    expect(runWords(['/run.sh', 'z'], { files, image: 'bash' }).out).toBe('y z\n');
    expect(runWords(['sh', '/run.sh'], { files }).out).toContain('syntax error: unexpected "("');
  });
});

describe('a damaged script', () => {
  const whole = [
    'for i in 1 2 3; do if [ $i = 2 ]; then echo "two $i"; else echo ${i:-none}; fi; done',
    'f() { case "$1" in a*|b) echo $(echo $1 | tr a-z A-Z);; *) return 2;; esac; }; f abc && f x || echo $?',
    'x=$((1 + (2 * 3))); cat <<EOF\n$x `echo y`\nEOF\nwhile read a; do echo "$a"; done < /etc/hostname',
    'a=(1 2 "3 4"); [[ ${#a[@]} -eq 3 && $x =~ ^7$ ]] && echo ${a[2]%4}; { echo {a,b}; } | sort > /tmp/x',
  ];
  const pieces = [
    '"',
    "'",
    '`',
    '$(',
    '${',
    '}',
    ')',
    '(',
    ';;',
    '|',
    '&',
    '<<',
    '>',
    'do',
    'fi',
    '$((',
    '\\',
    '\n',
    ']]',
    '#',
  ];
  const random = new RandomStream('damage');

  /** Mutates a script by deleting, inserting or truncating text. */
  function damage(script: string): string {
    const at = random.int(script.length);
    const kind = random.int(3);
    if (kind === 0) return script.slice(0, at) + script.slice(at + 1 + random.int(4));
    return script.slice(0, at) + (kind === 1 ? pieces[random.int(pieces.length)] + script.slice(at) : '');
  }

  it('never throws, and is answered with a line as ash and bash do', () => {
    let refused = 0;
    for (let i = 0; i < 400; i++) {
      let script = whole[i % whole.length];
      for (let times = random.int(3); times >= 0; times--) script = damage(script);
      const image = i % 2 === 0 ? 'busybox' : 'bash:5';
      const { out, code } = runScript(script, { image, limitS: 5 });
      if (!(parseScript(script, image !== 'busybox') instanceof SyntaxProblem) || code !== 2) continue;
      refused++;
      expect(out, script).toMatch(/^(sh: |bash: )/m);
    }
    expect(refused).toBeGreaterThan(50);
  });
});
