import { expect, test } from 'vitest';
import type { ProgramIo } from '../../contracts/programs.ts';
import { runPython } from './python.ts';

/** Runs a script to its end; time passes as it sleeps. */
function run(script: string, env: Record<string, string> = {}) {
  let [text, nowUs] = ['', 0];
  const files = new Map([['/etc/hosts', '127.0.0.1 localhost\n']]);
  const io = {
    spec: { podName: 'web-0', env: Object.entries(env).map(([name, value]) => ({ name, value })) },
    nowUs: () => nowUs,
    random: () => 4,
    files: {
      read: (path: string) => files.get(path),
      write: (path: string, more: string, append: boolean) =>
        void files.set(path, (append ? files.get(path) : '') + more),
      list: () => [...files.keys()],
      denial: () => undefined,
    },
    compute: (cpuUs: number) => cpuUs,
    allocate: () => () => {},
  } as unknown as ProgramIo;
  const out = (more: string): void => void (text += more);
  const call = {
    io,
    out,
    err: out,
    words: [],
    input: '',
    folder: '/',
    variables: new Map(Object.entries(env)),
    *become(): Generator<never, number> {
      return 127;
    },
  };
  const process = runPython(call, script, '<string>', ['-c'], false);
  for (let i = 0; i < 3_000; i++) {
    const step = process.next();
    if (step.done) return { text, code: step.value, seconds: nowUs / 1_000_000 };
    nowUs += step.value as number;
  }
  return { text, code: -1, seconds: nowUs / 1_000_000 };
}

// What Python 3.12 prints.
test.each([
  ['print(6 * 7)', '42\n'],
  ['print(7 // 2, -7 // 2, -7 % 3, 7 / 2, 6 / 2, 2 ** 100)', '3 -4 2 3.5 3.0 1267650600228229401496703205376\n'],
  ['print(0.1 + 0.2, 1e100, 10 / 3)', '0.30000000000000004 1e+100 3.3333333333333335\n'],
  ['print("a" + "b" * 3, len("hello"), "Hello"[1:3], "Hello"[-1], "Hello"[::-1])', 'abbb 5 el o olleH\n'],
  ['print([1, "two", 3.0, None, True], (1,), {"a": 1})', "[1, 'two', 3.0, None, True] (1,) {'a': 1}\n"],
  ['x = 3.14159; print(f"{x:.2f} {x!r} {7:03d} {1234567:,}")', '3.14 3.14159 007 1,234,567\n'],
  ['print("%s has %d apples, %.1f kg" % ("Ann", 3, 1.25))', 'Ann has 3 apples, 1.2 kg\n'],
  ['print("{} and {name}".format(1, name="two"), sep="", end="!\\n")', '1 and two!\n'],
  [
    'print(sum(range(1, 101)), max(3, 9, 2), sorted([3, 1, 2]), [i * i for i in range(5) if i % 2])',
    '5050 9 [1, 2, 3] [1, 9]\n',
  ],
  ['print("yes" if 1 < 2 and not False else "no", 3 in [1, 2, 3], "x" not in "abc")', 'yes True True\n'],
  ['for i, name in enumerate(["a", "b"]):\n  print(i, name)\nelse_ = 1', '0 a\n1 b\n'],
  ['def fib(n):\n    if n < 2:\n        return n\n    return fib(n - 1) + fib(n - 2)\n\nprint(fib(15))', '610\n'],
  ['n = 0\nwhile True:\n  n += 1\n  if n == 3: continue\n  if n > 5: break\n  print(n, end=" ")', '1 2 4 5 '],
  [
    'try:\n  1 / 0\nexcept ZeroDivisionError as e:\n  print("caught", e)\nfinally:\n  print("done")',
    'caught division by zero\ndone\n',
  ],
  [
    'import os, socket\nprint(os.environ["COLOR"], os.environ.get("NONE", "none"), socket.gethostname())',
    'red none web-0\n',
  ],
  ['with open("/tmp/a", "w") as f:\n  f.write("hi\\n")\nprint(open("/tmp/a").read().strip())', 'hi\n'],
  ['import json\nprint(json.dumps({"a": [1, True, None]}))', '{"a": [1, true, null]}\n'],
  [
    'from time import sleep\nimport datetime as d\nsleep(1)\nprint(d.datetime.now().strftime("%H:%M:%S"))',
    '00:00:01\n',
  ],
])('%s', (script, text) => {
  expect(run(script, { COLOR: 'red' })).toMatchObject({ text, code: 0 });
});

test.each([
  ['round("a")', 'TypeError'],
  ['import time\ntime.sleep("a")', 'TypeError'],
  ['import time\ntime.sleep(-1)', 'ValueError'],
])('a script can catch what a function has against its values: %s', (line, type) => {
  const script = `try:\n  ${line.replaceAll('\n', '\n  ')}\nexcept ${type} as e:\n  print("caught")`;
  expect(run(script)).toMatchObject({ text: 'caught\n', code: 0, seconds: 0 });
});

test.each([
  ['import sys; sys.exit(3)', 3, ''],
  ['exit("no database")', 1, 'no database\n'],
  [
    'print(x)',
    1,
    'Traceback (most recent call last):\n  File "<string>", line 1, in <module>\nNameError: name \'x\' is not defined\n',
  ],
  [
    'print("a" + 1)',
    1,
    'Traceback (most recent call last):\n  File "<string>", line 1, in <module>\nTypeError: can only concatenate str (not "int") to str\n',
  ],
  [
    'import flask',
    1,
    'Traceback (most recent call last):\n  File "<string>", line 1, in <module>\nModuleNotFoundError: No module named \'flask\'\n',
  ],
  [
    '\nraise ValueError("bad")',
    1,
    'Traceback (most recent call last):\n  File "<string>", line 2, in <module>\nValueError: bad\n',
  ],
  ['if True\n  pass', 1, '  File "<string>", line 1\nSyntaxError: expected \':\'\n'],
])('%s ends with %i', (script, code, text) => {
  expect(run(script)).toMatchObject({ code, text });
});

test('takes time for what never rests, and knows where its Python ends', () => {
  expect(run('while True: pass').code).toBe(-1);
  expect(run('x = "a" * 10 ** 12').text).toContain('MemoryError');
  expect(run('import asyncio').code).toEqual({ what: 'the module asyncio' });
});

test('deep recursion yields every few calls, so that a host can stop between them', () => {
  const script = 'def f(n):\n  print(end=".", flush=True)\n  return n if n < 2 else f(n - 1) + f(n - 2)\nf(50)';
  const { text, code } = run(script);
  // `run` stops after 3,000 yields.
  expect(code).toBe(-1);
  expect(text.length / 3_000).toBeLessThan(10);
});

test('keeps what it prints until there is enough, as without a terminal', () => {
  expect(run('import time\nprint("waiting")\nwhile True: time.sleep(60)').text).toBe('');
  expect(run('import time\nprint("waiting", flush=True)\nwhile True: time.sleep(60)').text).toBe('waiting\n');
  expect(run('import time\nprint("waiting")\nwhile True: time.sleep(60)', { PYTHONUNBUFFERED: '1' }).text).toBe(
    'waiting\n',
  );
});
