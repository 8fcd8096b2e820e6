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
