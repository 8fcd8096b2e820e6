import type { DnsRecord, ProgramMain } from '../../contracts/programs.ts';
import type { ContainerCall } from './call.ts';
import { isAddress, plain, reverseName, search } from './lookup.ts';
import { settingsOf } from './resolver.ts';

const words: Readonly<Record<DnsRecord['type'], string>> = {
  A: 'has address',
  CNAME: 'is an alias for',
  SRV: 'has SRV record',
  PTR: 'domain name pointer',
};

/** `host web`, `host -t srv NAME`, `host 10.96.0.1`. Source: bind 9.18 bin/dig/host.c (behavior only). */
export function* host({ words: given, out, io }: ContainerCall): ProgramMain {
  const at = given.indexOf('-t');
  const [name = '', server = settingsOf(io).servers[0] ?? '127.0.0.1'] = given.filter(
    (word, i) => i > 0 && !word.startsWith('-') && (at < 0 || i !== at + 1),
  );
  const asked = isAddress(name) ? reverseName(name) : name;
  const type = at < 0 ? (isAddress(name) ? 'PTR' : 'A') : (given[at + 1] ?? 'A').toUpperCase();
  const found = yield* search(io, server, type, asked);
  if (typeof found === 'string') {
    out(
      `;; communications error to ${server}#53: ${found === 'refused' ? 'connection refused' : 'timed out'}\n;; no servers could be reached\n`,
    );
    return 1;
  }
  const { code, records } = found.answer;
  if (code !== 'NOERROR')
    return (out(`Host ${plain(asked)} not found: ${code === 'NXDOMAIN' ? '3(NXDOMAIN)' : `2(${code})`}\n`), 1);
  if (records.length === 0) out(`${plain(found.name)} has no ${type} record\n`);
  for (const record of records)
    out(`${plain(record.name)} ${words[record.type]} ${record.type === 'A' ? record.value : record.value}\n`);
  return 0;
}
