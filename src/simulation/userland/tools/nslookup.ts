import type { DnsAnswer, DnsRecord, ProgramMain } from '../../contracts/programs.ts';
import type { ContainerCall } from './call.ts';
import { bindNslookup, recordText } from './bind-nslookup.ts';
import { plain } from './lookup.ts';
import { oldNslookup } from './old-nslookup.ts';
import { ask, settingsOf } from './resolver.ts';
import { BINARY } from './systems.ts';
import { triesOf, type Responses } from './lookup-tries.ts';

/** BusyBox also prints the value without its final dot. */
const plainText = (record: DnsRecord): string => recordText({ ...record, value: plain(record.value) });

const replyText = (name: string, { code, records }: DnsAnswer): string =>
  `${code === 'NOERROR' ? records.map(plainText).join('') : `** server can't find ${plain(name)}: ${code}\n`}\n`;

/** Images with the tools of BIND. */
export const hasBindTools = (image: string): boolean =>
  /(^|\/)([\w-]*dnsutils|dnstools|netshoot|agnhost|network-multitool)(:|$|@)/.test(image);
/** Up to 1.28, BusyBox's nslookup used the C library. */
const isOldBusybox = (image: string): boolean => /(^|\/)(busybox:1\.(\d|1\d|2[0-8])|alpine:3\.[0-8])(\D|$)/.test(image);
/** From 1.29 to 1.31, it also reported each address type that a name doesn't have. */
const tellsOfNothing = (image: string): boolean =>
  /(^|\/)(busybox:1\.(29|30|31)|alpine:3\.(9|10|11))(\D|$)/.test(image);

const hasBusybox = (image: string): boolean => /busybox|alpine|(^|\/)(curl|bash)(:|@|$)/.test(image);

/** Runs BusyBox's nslookup in an image that's based on it, unless a package has installed BIND's. */
export function nslookup(call: ContainerCall): ProgramMain {
  const { image } = call.io.spec;
  const isBind = !hasBusybox(image) || call.io.files.read('/usr/bin/nslookup') === BINARY;
  if (hasBindTools(image) || isBind) return bindNslookup(call);
  const isOld = isOldBusybox(image) || image.includes('busyboxplus');
  return isOld ? oldNslookup(call) : newNslookup(call);
}

/**
 * `nslookup web`, `nslookup -type=srv NAME SERVER`. A name without a dot is tried in every search domain, and other
 * names are queried as is. Source: busybox 1.36 networking/nslookup.c (behavior only).
 */
function* newNslookup({ words, out, err, io }: ContainerCall): ProgramMain {
  const [name, server] = words.slice(1).filter((word) => !word.startsWith('-'));
  const wanted = words
    .map((word) => /^-(?:type|querytype|q)=(\w+)$/i.exec(word)?.[1])
    .find(Boolean)
    ?.toUpperCase();
  if (name === undefined)
    return (
      err('BusyBox v1.37.0 multi-call binary.\n\nUsage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]\n'),
      1
    );
  const { servers, searches } = settingsOf(io);
  const address = /^(\d+)\.(\d+)\.(\d+)\.(\d+)$/.exec(name);
  const types = wanted ? [wanted] : address ? ['PTR'] : ['A', 'AAAA'];
  const names = address
    ? [`${address.slice(1).reverse().join('.')}.in-addr.arpa.`]
    : name.includes('.') || searches.length === 0
      ? [`${plain(name)}.`]
      : searches.map((domain) => `${name}.${domain}.`);
  const target = server ?? servers[0] ?? '127.0.0.1';
  const responses: Responses = new Map();
  const note = (): void => io.noteLookup?.({ host: name, types, tries: triesOf(names, responses) });
  let code = 0;
  let isFirst = true;
  for (const type of types)
    for (const one of names) {
      const answer = yield* ask(io, target, `${type} ${one}`);
      if (type === types[0]) responses.set(one, answer);
      if (typeof answer === 'string') {
        note();
        if (answer === 'refused') err('nslookup: read: Connection refused\n');
        else io.why('dns.unanswered', { host: name, server: target });
        return (out(';; connection timed out; no servers could be reached\n\n'), 1);
      }
      if (isFirst) out(`Server:\t\t${target}\nAddress:\t${target}:53\n\n`);
      isFirst = false;
      if (answer.code === 'NOERROR' && answer.records.length === 0 && tellsOfNothing(io.spec.image))
        out(`*** Can't find ${plain(one)}: No answer\n\n`);
      else out(replyText(one, answer));
      if (answer.code !== 'NOERROR') code = 1;
    }
  note();
  return code;
}
