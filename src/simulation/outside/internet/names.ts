import { fnv1a32 } from '../../apimachinery/hash.ts';
import type { DnsAnswer } from '../../contracts/programs.ts';

/** The top-level domains that are assumed to exist, in addition to two-letter country codes. */
const DOMAINS = new Set(
  `com org net edu gov mil int info biz name pro arpa app dev page cloud tech online site store shop blog wiki xyz top club live news tools systems software network digital solutions
 services media email codes works world today`.split(/\s+/),
);
const LABEL = /^[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9])?$/;
const NOBODY: DnsAnswer = Object.freeze({ code: 'NXDOMAIN', records: [] });

/** Names with well-known addresses. */
const known = new Map([
  ['dns.google', '8.8.8.8'],
  ['one.one.one.one', '1.1.1.1'],
]);

/** Simulates public DNS. Every well-formed name under a public domain exists, but names such as `web.default` don't. */
export class PublicNames {
  /** The names that have been resolved so far, by address. */
  private readonly asked = new Map<string, string>();

  /** `question` has the form `A example.com.`. */
  answer(question: string): DnsAnswer {
    const [type = 'A', full = '.'] = question.toLowerCase().split(' ');
    const name = full.replace(/\.$/, '');
    if (name.endsWith('.in-addr.arpa')) return this.reverse(full, name);
    const ip = known.get(name) ?? embeddedAddress(name) ?? (isPublicName(name) ? addressOf(name) : undefined);
    if (ip === undefined) return NOBODY;
    this.asked.set(ip, name);
    return { code: 'NOERROR', records: type === 'a' ? [{ name: full, type: 'A', value: ip }] : [] };
  }

  /** Returns the name that was resolved to an address, or else the address itself. */
  nameOf(ip: string): string {
    return this.asked.get(ip) ?? ip;
  }

  private reverse(full: string, name: string): DnsAnswer {
    const found = this.asked.get(name.split('.').slice(0, 4).reverse().join('.'));
    return found === undefined
      ? NOBODY
      : { code: 'NOERROR', records: [{ name: full, type: 'PTR', value: `${found}.` }] };
  }
}

/** sslip.io and nip.io resolve a name to the address in it, as in `web.172.18.0.4.nip.io`. */
const embeddedAddress = (name: string): string | undefined =>
  /(?:^|[.-])((?:\d{1,3}[.-]){3}\d{1,3})\.(?:sslip|nip)\.io$/.exec(name)?.[1].replaceAll('-', '.');

/** Whether a lowercase name is well formed and under a public top-level domain. */
export function isPublicName(name: string): boolean {
  const labels = name.split('.');
  const last = labels.at(-1)!;
  return (
    labels.length > 1 && labels.every((label) => LABEL.test(label)) && (DOMAINS.has(last) || /^[a-z]{2}$/.test(last))
  );
}

/** An address in 93.184.0.0/16 that is always the same for a name. */
function addressOf(name: string): string {
  const hash = fnv1a32(name);
  return `93.184.${(hash >>> 8) & 255}.${1 + ((hash >>> 16) % 254)}`;
}
