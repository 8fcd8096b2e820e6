import { refuses } from '../../contracts/leniency.ts';
import type { ProgramMain } from '../../contracts/programs.ts';
import type { Image, ProgramCall } from './image.ts';
import { print } from './serve.ts';
import { unsupported } from './unsupported.ts';
import { refuseToRun } from './unsimulated-command.ts';

/**
 * Computes π with Machin's formula, as `perl -Mbignum=bpi -wle "print bpi(2000)"` prints it: `digits` digits in total,
 * the last one rounded.
 */
function pi(digits: number): string {
  const unit = BigInt(`1${'0'.repeat(digits + 10)}`);
  const arctangent = (of: bigint): bigint => {
    let sum = 0n;
    let power = unit / of;
    for (let n = 1n; power !== 0n; n += 2n) {
      sum += n % 4n === 1n ? power / n : -power / n;
      power /= of * of;
    }
    return sum;
  };
  const rounded = ((16n * arctangent(5n) - 4n * arctangent(239n)) / SPARE + 5n) / 10n;
  const text = String(rounded);
  return digits === 1 ? text : `${text[0]}.${text.slice(1)}`;
}

/** Ten guard digits that absorb rounding errors. */
const SPARE = 10_000_000_000n;
/** More digits would take too long to compute. */
const MOST_DIGITS = 10_000;

export function perl(): Image {
  return {
    cmd: ['perl', '-de0'],
    programs: {
      perl: function* (call) {
        const { out, words } = call;
        const [, digits] = /bpi\((\d+)\)/.exec(words.join(' ')) ?? [];
        if (digits === undefined) return yield* oneLine(call, /^-\w*e$/);
        yield call.io.compute(4_600_000);
        out(`${pi(Math.min(Math.max(Number(digits), 1), MOST_DIGITS))}\n`);
        return 0;
      },
    },
  };
}

export const ruby = (): Image => ({
  cmd: ['irb'],
  programs: { ruby: (call) => oneLine(call, /^-\w*e$/), irb: nothingToDo },
});

/** Runs a one-liner such as `ruby -e "puts 6 * 7"` by evaluating its one expression with awk. */
export function* oneLine(call: ProgramCall, option: RegExp): ProgramMain {
  const { words, become, io } = call;
  const at = words.findIndex((word) => option.test(word));
  const text = at < 0 ? '' : (words[at + 1] ?? '').trim().replace(/;$/, '');
  yield io.isFirst ? 60_000 : 20_000;
  const [, code] = /^exit[\s(]+(\d+)\)?$/.exec(text) ?? [];
  if (code !== undefined) return Number(code);
  const [, verb, what] = /^(print|puts|say|echo)\b\s*([^;]+)$/.exec(text) ?? [];
  if (what === undefined) {
    const hasScript = text !== '' || /\.(pl|rb|php)$/.test(words[1] ?? '');
    if (!hasScript && io.isTyped) return refuseToRun(call, words.join(' '));
    if (!hasScript || !refuses(call.io.spec.leniency, 3)) return 0;
    return unsupported(call, 'scripts other than a single print or exit statement');
  }
  const endsLine = verb === 'puts' || verb === 'say' || words[at].includes('l');
  const parts = what.replace(/\bPHP_EOL\b/g, '"\\n"').replace(/'([^']*)'/g, '"$1"');
  return yield* become(['awk', `BEGIN { ORS = ${endsLine ? '"\\n"' : '""'}; OFS = ""; print ${parts} }`]);
}

/** A language's REPL that has no input and exits. */
function* nothingToDo(call: ProgramCall): ProgramMain {
  if (call.io.isTyped) return refuseToRun(call, call.words[0]);
  yield 300_000;
  return 0;
}

export function helloWorld(): Image {
  return {
    entrypoint: ['/hello'],
    isBare: true,
    programs: {
      hello: function* ({ out }) {
        yield 20_000;
        print(out, [
          '',
          'Hello from Docker!',
          'This message shows that your installation appears to be working correctly.',
          '',
          'To generate this message, Docker took the following steps:',
          ' 1. The Docker client contacted the Docker daemon.',
          ' 2. The Docker daemon pulled the "hello-world" image from the Docker Hub.',
          '    (amd64)',
          ' 3. The Docker daemon created a new container from that image which runs the',
          '    executable that produces the output you are currently reading.',
          ' 4. The Docker daemon streamed that output to the Docker client, which sent it',
          '    to your terminal.',
          '',
          'To try something more ambitious, you can run an Ubuntu container with:',
          ' $ docker run -it ubuntu bash',
          '',
          'Share images, automate workflows, and more with a free Docker ID:',
          ' https://hub.docker.com/',
          '',
          'For more examples and ideas, visit:',
          ' https://docs.docker.com/get-started/',
          '',
        ]);
        return 0;
      },
    },
  };
}
