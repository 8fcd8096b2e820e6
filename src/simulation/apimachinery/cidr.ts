/** Whether an IPv4 address is in a network such as `10.0.0.0/8`. Returns false if either isn't IPv4. */
export function isInCidr(address: string, cidr: string): boolean {
  const [network = '', bits = '32'] = cidr.split('/');
  const [ip, base] = [numberOf(address), numberOf(network)];
  if (ip === undefined || base === undefined) return false;
  // JavaScript treats a shift by 32 as a shift by 0, so /0 is a special case.
  return bits === '0' || (ip ^ base) >>> (32 - Number(bits)) === 0;
}

function numberOf(address: string): number | undefined {
  const parts = address.split('.').map(Number);
  const isAddress = parts.length === 4 && parts.every((part) => Number.isInteger(part) && part >= 0 && part <= 255);
  return isAddress ? parts.reduce((sum, part) => sum * 256 + part, 0) : undefined;
}

/** Converts a valid IPv4 address to a number: `10.96.0.1` is 174063617. */
export const ipv4Number = (address: string): number =>
  address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);

export const formatIPv4 = (number: number): string => [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join('.');

/** The 16-bit groups of a valid IPv6 address. */
function groupsOf(address: string): number[] {
  const [before, after = []] = address.split('::').map((half) =>
    (half === '' ? [] : half.split(':')).flatMap((group) => {
      const [a, b, c, d] = group.split('.').map(Number);
      return group.includes('.') ? [a * 256 + b, c * 256 + d] : [parseInt(group, 16)];
    }),
  );
  return [...before, ...Array.from({ length: 8 - before.length - after.length }, () => 0), ...after];
}

/** Shortens the first of the longest runs of zeros, as RFC 5952 asks. */
function formatIPv6(groups: readonly number[]): string {
  const text = groups.map((group) => group.toString(16)).join(':');
  const runs = [...text.matchAll(/(?:^|:)0(?::0)+(?::|$)/g)];
  const zeros = (run: RegExpExecArray): number => run[0].replaceAll(':', '').length;
  const longest = runs.sort((a, b) => zeros(b) - zeros(a)).at(0);
  return longest ? `${text.slice(0, longest.index)}::${text.slice(longest.index + longest[0].length)}` : text;
}

/**
 * For a valid CIDR such as `192.168.1.5/24`, returns its network, `192.168.1.0/24`. If it has bits set beyond its prefix
 * length, `host` is the address alone: `192.168.1.5/32`.
 */
export function networkOf(cidr: string): { readonly network: string; readonly host?: string } {
  const [address, length] = cidr.split('/');
  const isIPv6 = address.includes(':');
  const [width, parts] = isIPv6 ? [16, groupsOf(address)] : [8, address.split('.').map(Number)];
  const masked = parts.map((part, index) => {
    const free = Math.min(width, Math.max(0, (index + 1) * width - Number(length)));
    return (part >> free) << free;
  });
  const format = (numbers: readonly number[]): string => (isIPv6 ? formatIPv6(numbers) : numbers.join('.'));
  const network = `${format(masked)}/${Number(length)}`;
  return format(masked) === format(parts) ? { network } : { network, host: `${format(parts)}/${isIPv6 ? 128 : 32}` };
}
