import type { DnsAnswer, ProgramIo, ProgramMain } from '../../contracts/programs.ts';
import { formatTime } from '../../apimachinery/time.ts';
import type { ContainerCall } from './call.ts';
import { reverseName, search } from './lookup.ts';
import { settingsOf } from './resolver.ts';

const TYPES = /^(A|AAAA|SRV|PTR|CNAME|TXT|MX|NS|ANY|SOA)$/i;

interface Question {
  readonly name: string;
  readonly type: string;
  readonly server: string;
  readonly options: ReadonlySet<string>;
}

function questionOf(words: readonly string[], io: ProgramIo): Question {
  const options = new Set(words.filter((word) => word.startsWith('+')));
  const reversed = words[words.indexOf('-x') + 1];
  const [name = '.', ...rest] = words.slice(1).filter((word) => !/^[-+@]/.test(word) && !TYPES.test(word));
  const asked = words.indexOf('-x') > 0 ? reverseName(reversed ?? '') : (rest.at(-1) ?? name);
  return {
    name: asked.endsWith('.') ? asked : `${asked}.`,
    type:
      words
        .slice(1)
        .find((word) => TYPES.test(word))
        ?.toUpperCase() ?? (words.includes('-x') ? 'PTR' : 'A'),
    server: words.find((word) => word.startsWith('@'))?.slice(1) ?? settingsOf(io).servers[0] ?? '127.0.0.1',
    options,
  };
}

/**
 * `dig +short web.default.svc.cluster.local`, `dig @10.96.0.10 SRV NAME`, `dig -x 10.96.0.1`. It uses the search list
 * only with `+search`. Source: bind 9.18 bin/dig/dig.c (behavior only).
 */
export function* dig({ words, out, io }: ContainerCall): ProgramMain {
  const { name, type, server, options } = questionOf(words, io);
  const beganUs = io.nowUs();
  const isRelative = options.has('+search') && !words.includes(name);
  const found = yield* search(io, server, type, isRelative ? name.replace(/\.$/, '') : name);
  if (typeof found === 'string') {
    out(`;; communications error to ${server}#53: ${found === 'refused' ? 'connection refused' : 'timed out'}\n`);
    if (!options.has('+short'))
      out('\n; <<>> DiG 9.18.30 <<>> ' + words.slice(1).join(' ') + '\n;; no servers could be reached\n\n');
    return 9;
  }
  const { name: answered, answer } = found;
  if (options.has('+short')) out(answer.records.map(({ value }) => `${value}\n`).join(''));
  else if (options.has('+noall')) out(recordsText(answer));
  else {
    out(`\n; <<>> DiG 9.18.30 <<>> ${words.slice(1).join(' ')}\n;; global options: +cmd\n;; Got answer:\n`);
    out(`;; ->>HEADER<<- opcode: QUERY, status: ${answer.code}, id: ${io.random(65_536)}\n`);
    out(`;; flags: qr aa rd; QUERY: 1, ANSWER: ${answer.records.length}, AUTHORITY: 0, ADDITIONAL: 1\n\n`);
    out(`;; QUESTION SECTION:\n;${answered}\tIN\t${type}\n\n`);
    if (answer.records.length > 0) out(`;; ANSWER SECTION:\n${recordsText(answer)}\n`);
    out(
      `;; Query time: ${Math.floor((io.nowUs() - beganUs) / 1_000)} msec\n;; SERVER: ${server}#53(${server}) (UDP)\n`,
    );
    out(`;; WHEN: ${formatTime(io.nowUs())}\n\n`);
  }
  return 0;
}

const recordsText = ({ records }: DnsAnswer): string =>
  records.map(({ name, type, value }) => `${name}\t30\tIN\t${type}\t${value}\n`).join('');
