import type { DnsRecord, ProgramMain } from '../../contracts/programs.ts';
import type { ContainerCall } from './call.ts';
import { isAddress, plain, reverseName, search } from './lookup.ts';
import { settingsOf } from './resolver.ts';

export function recordText({ name, type, value }: DnsRecord): string {
  switch (type) {
    case 'A':
      return `Name:\t${plain(name)}\nAddress: ${value}\n`;
    case 'CNAME':
      return `${plain(name)}\tcanonical name = ${value}\n`;
    case 'SRV':
      return `${plain(name)}\tservice = ${value}\n`;
    case 'PTR':
      return `${plain(name)}\tname = ${value}\n`;
  }
}

/**
 * BIND's nslookup, which uses the search list: `nslookup kubernetes.default`, `nslookup -type=srv NAME SERVER`. Source:
 * bind 9.18 bin/dig/nslookup.c (behavior only).
 */
export function* bindNslookup({ words, out, io }: ContainerCall): ProgramMain {
  const [name, server] = words.slice(1).filter((word) => !word.startsWith('-'));
  if (name === undefined) return 0;
  const wanted = words.map((word) => /^-(?:type|querytype|q)=(\w+)$/i.exec(word)?.[1]).find(Boolean);
  const target = server ?? settingsOf(io).servers[0] ?? '127.0.0.1';
  const found = yield* search(
    io,
    target,
    wanted?.toUpperCase() ?? (isAddress(name) ? 'PTR' : 'A'),
    isAddress(name) ? reverseName(name) : name,
  );
  if (typeof found === 'string') {
    if (found === 'silent') io.why('dns.unanswered', { host: name, server: target });
    const trouble = found === 'refused' ? 'connection refused' : 'timed out';
    out(`;; communications error to ${target}#53: ${trouble}\n;; no servers could be reached\n\n`);
    return 1;
  }
  const { code, records } = found.answer;
  const isOwn = /\.(cluster\.local|in-addr\.arpa)\.$/.test(found.name);
  if (!isAddress(name)) out(`Server:\t\t${target}\nAddress:\t${target}#53\n\n`);
  if (code === 'NOERROR' && records.length === 0) out(`*** Can't find ${name}: No answer\n\n`);
  else if (code === 'NOERROR')
    out(`${isOwn ? '' : 'Non-authoritative answer:\n'}${records.map(recordText).join('')}\n`);
  else out(`** server can't find ${isAddress(name) ? plain(reverseName(name)) : name}: ${code}\n\n`);
  return Number(code !== 'NOERROR');
}
